import { existsSync } from 'node:fs'
import { readManifest, writeManifest } from '@nexus/chain/manifest'
import { readIgnitionManifest } from '@nexus/deploy/ignition'
import { planContracts } from '@nexus/deploy/network/contracts'
import { etherText, type Finding } from '@nexus/deploy/network/requirements'
import type { ChainRules } from '@nexus/deploy/network/rules'
import { inputError } from '@nexus/kit/errors'
import { openAndExamine } from '../doctor/network.ts'
import { span } from '../rail/text.ts'
import { findingsText } from '../shared/findings.ts'
import { openChain } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { type SignerOptions, signerOf } from '../shared/signer.ts'
import { confirmAndExecute } from '../shared/transact.ts'
import type { ConsentOptions } from '../shared/write.ts'
import { parseMaxFee } from './max-fee.ts'
import { type presetNames, presetParameters, readParameters, type WrittenParameters } from './parameters.ts'

export interface DeployOptions extends SignerOptions, ConsentOptions {
  rpc?: string
  manifest: string
  parameters?: string
  preset?: (typeof presetNames)[number]
  maxFee: string
}

/** Deploys the whole suite to a chain, or what is missing of it, and writes its manifest. */
export async function deployContracts(options: DeployOptions, isFeeChosen = false): Promise<void> {
  const placed = await placeContracts(options, isFeeChosen)
  if (!placed.sent) return emit(options.json === true, placed, () => 'nothing was sent')
  const missing = (await openAndExamine(options)).filter(({ state }) => state !== 'good')
  const steps = `\n\nWhat the network still needs; \`nexus doctor\` checks it again:\n${findingsText(missing)}`
  emit(
    options.json === true,
    { ...placed, missing },
    () => `deployed; the addresses are in ${options.manifest}${missing.length > 0 ? steps : ''}`,
  )
}

/**
 * @param isFeeChosen whether `maxFee` is the person's own limit; otherwise twice the present fee is one too
 * @param rules of another chain, for what the parameters leave out
 */
export async function placeContracts(options: DeployOptions, isFeeChosen: boolean, rules?: ChainRules) {
  const given = await parametersOf(options)
  const maxFee = parseMaxFee(options.maxFee)
  const client = await openChain(options)
  const account = await signerOf(options)
  const planned = await planContracts(client, {
    deployer: account.address,
    parameters: given,
    manifestFile: options.manifest,
    maxFee: isFeeChosen ? maxFee : undefined,
    rules,
  })
  const { settings, attestations, plan, there, isOfRelease, manifest, findings, cost, maxGweiPerGas } = planned
  const chainId = client.chain.id
  const text = [
    rows(`chain ${chainId}`, findings.map(findingRow)),
    rows('deploy Nexus', [
      ['contracts', `${plan.contracts.length}, of which ${there.size} are on chain already`],
      ...(isOfRelease
        ? [['release', 'an earlier one deployed this network: see docs/released/operating.md'] as const]
        : []),
      ...(isOfRelease ? [] : listLeftOut(given)),
      ['governed by', `${account.address}, until \`nexus deploy hand-over\``],
      [
        'token',
        `${settings.asset.symbol}${settings.assetAddress ? ` ${settings.assetAddress}` : ', which anyone can mint'}`,
      ],
      ...(manifest.funding
        ? [
            [
              'EAS',
              `${attestations.address}, ${attestations.contracts.length > 0 ? 'one of these contracts' : 'on chain already'}`,
            ] as const,
          ]
        : []),
      ['challenge', `${span(settings.challengeSeconds)} for each evidence pack; this can never be changed`],
      [
        'costs',
        cost.gas === 0n
          ? 'nothing: the deployment is complete'
          : `about ${etherText(cost.wei, chainId)} at the present fee: ${cost.gas} gas`,
      ],
      ['limit', `${maxGweiPerGas} gwei for one gas: it stops if gas costs more`],
      ['writes', options.manifest],
    ]),
  ].join('\n')
  const problems = findings.filter(({ problem }) => problem)
  if (problems.length > 0) {
    process.stderr.write(`${text}\n`)
    throw inputError('unfit-chain', `this cannot be deployed: ${problems.map(one => one.problem).join('; ')}`, {
      problems,
    })
  }
  const effects = { chainId, deployer: account.address, findings, cost, manifest }
  const { document } = await confirmAndExecute(options, { effects, text, execute })
  return { effects, sent: document.sent }

  async function execute() {
    await planned.execute(account, line => process.stderr.write(`${line}\n`))
    return { json: {}, text: '' }
  }
}

/** Writes the manifest of what Ignition has deployed. It never replaces that of another deployment. */
export async function importIgnition(folder: string, options: DeployOptions): Promise<void> {
  const manifest = await readIgnitionManifest(await openChain(options), folder)
  const file = options.manifest
  const known = existsSync(file) ? readManifest(file) : undefined
  if (known && (known.genesis !== manifest.genesis || known.accessManager !== manifest.accessManager))
    throw inputError('manifest-exists', `${file} is of another deployment: name another file with --manifest`, { file })
  if (!known && !options.dryRun) writeManifest(file, manifest)
  emit(options.json === true, { manifest: known ?? manifest }, () =>
    options.dryRun ? 'nothing was written' : `the addresses are in ${file}`,
  )
}

/** Names what a stored file of version 1 asks of the frozen contracts. */
const listLeftOut = ({ pool, postedResults }: WrittenParameters): Row[] => [
  ...(pool ? [['left out', `the pool "${pool.name}": open one with \`nexus pool create\``] as const] : []),
  ...(Object.keys(postedResults).length > 0 ? [['left out', 'postedResults: no round needs them'] as const] : []),
]

const findingRow = ({ name, found, problem }: Finding): Row => [name, problem ? `${found}: ${problem}` : found]

async function parametersOf({ parameters, preset }: DeployOptions): Promise<WrittenParameters> {
  if (parameters && !preset) return readParameters(parameters)
  if (preset && !parameters) return presetParameters(preset)
  throw inputError('no-parameters', 'say what to deploy: give either --parameters FILE or --preset testnet')
}
