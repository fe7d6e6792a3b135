import { existsSync } from 'node:fs'
import { rename } from 'node:fs/promises'
import { type Manifest, readManifest, writeManifest } from '@nexus/chain/manifest'
import { assetAt } from '@nexus/cover/onchain/asset'
import { createWallet } from '@nexus/cover/onchain/send-calls'
import { easArtifact } from '@nexus/deploy/eas'
import { createManifest } from '@nexus/deploy/manifest'
import { chooseAttestations, withAttestations } from '@nexus/deploy/network/attestations'
import { carryOut, contractsThere } from '@nexus/deploy/network/carry-out'
import { readEarlierRelease } from '@nexus/deploy/network/earlier-release'
import { rehearse } from '@nexus/deploy/network/rehearse'
import { checkRequirements, etherText, FEE_MARGIN, type Finding } from '@nexus/deploy/network/requirements'
import type { ChainRules } from '@nexus/deploy/network/rules'
import { inputError } from '@nexus/kit/errors'
import { hasSameBlocks, identifyChain } from '@nexus/runtime/chain-identity'
import { chainProfile } from '@nexus/runtime/chain-profiles'
import { systemClock } from '@nexus/runtime/clock'
import { ensureSingletonFactory, ownArtifact } from '@nexus/runtime/create2'
import type { Address, PublicClient } from 'viem'
import { examineNetwork } from '../doctor/network/examine.ts'
import { span } from '../rail/text.ts'
import { findingsText } from '../shared/findings.ts'
import { type Network, openChain, reading } from '../shared/network.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { type SignerOptions, signerOf } from '../shared/signer.ts'
import { confirmAndExecute } from '../shared/transact.ts'
import type { ConsentOptions } from '../shared/write.ts'
import { type presetNames, presetParameters, readParameters, type WrittenParameters } from './parameters.ts'
import { type Settings, settingsOf, testToken } from './settings.ts'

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
  const missing = (await examineNetwork(options)).filter(({ state }) => state !== 'good')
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
  const maxFee = Number(options.maxFee)
  if (!(maxFee > 0 && maxFee <= 1_000_000))
    throw inputError('bad-fee', `invalid --max-fee "${options.maxFee}": expected gwei for one gas, such as 50`)
  const client = await openChain(options)
  const account = await signerOf(options)
  const asset = given.asset?.startsWith('0x') ? await assetAt({ client }, given.asset as Address) : null
  if (!asset && given.asset === undefined && given.preset !== 'testnet')
    throw inputError('bad-parameters', 'asset is missing: name the address of a stablecoin, or "test token"')
  const written = rules ? withRules(given, rules, (asset ?? testToken).symbol) : given
  const settings = settingsOf(written, account.address, asset)
  const { draws } = settings
  const attestations = await chooseAttestations(client as PublicClient, written.attestations)
  const chainId = client.chain.id
  const there = await contractsThere(client as PublicClient, withAttestations(settings.plan, attestations))
  // another network on this chain may have deployed EAS
  const isNew = !settings.plan.contracts.some(({ address }) => there.has(address))
  const { manifest, isOfRelease } = await begun(client, options.manifest, {
    settings,
    attestations: attestations.address,
    isNew,
  })
  // Nothing would use today's contracts beside a release's.
  const kept = settings.plan.contracts.filter(({ address }) => there.has(address))
  const plan = withAttestations(
    isOfRelease ? { ...settings.plan, contracts: kept, calls: [] } : settings.plan,
    attestations,
  )
  const rehearsal = await rehearse(plan, { deployer: account.address, chainId, token: asset ?? undefined })
  const codeOf = (name: string) =>
    (name === 'EAS' || name === 'SchemaRegistry' ? easArtifact(name) : ownArtifact(name)).bytecode
  const { findings, cost } = await checkRequirements({
    client: client as PublicClient,
    deployer: account.address,
    plan,
    codeOf,
    rehearsal,
    there,
    draws,
  })
  const chainMaxFee = chainProfile(chainId)?.maxFeeGwei ?? maxFee
  const maxGweiPerGas = isFeeChosen ? maxFee : Math.min(chainMaxFee, gweiUp(cost.weiPerGas * FEE_MARGIN))
  const text = [
    rows(`chain ${chainId}`, findings.map(findingRow)),
    rows('deploy Nexus', [
      ['contracts', `${plan.contracts.length}, of which ${there.size} are on chain already`],
      ...(isOfRelease
        ? [['release', 'an earlier one deployed this network: see docs/released/deploy.md'] as const]
        : []),
      ['governed by', `${account.address}, until \`nexus deploy hand-over\``],
      [
        'token',
        `${settings.asset.symbol}${settings.assetAddress ? ` ${settings.assetAddress}` : ', which anyone can mint'}`,
      ],
      [
        'EAS',
        `${attestations.address}, ${attestations.contracts.length > 0 ? 'one of these contracts' : 'on chain already'}`,
      ],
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
    writeManifest(unfinished(options.manifest), manifest)
    const wallet = createWallet(client, account)
    const say = (line: string) => process.stderr.write(`${line}\n`)
    await ensureSingletonFactory({ client: client as PublicClient, wallet, say, maxGweiPerGas })
    await carryOut(
      {
        client: client as PublicClient,
        chainId,
        account,
        clock: systemClock,
        pollMs: client.pollingInterval,
        maxGweiPerGas,
        maxTipPerGas: cost.tipPerGas,
        say,
      },
      plan,
    )
    await rename(unfinished(options.manifest), options.manifest)
    return { json: {}, text: '' }
  }
}

function withRules(written: WrittenParameters, rules: ChainRules, symbol: string): WrittenParameters {
  const { challengeSeconds, operatorBond, accuserReward } = rules
  return {
    challengeWindow: challengeSeconds,
    ...(operatorBond === null ? {} : { operatorBond: `${operatorBond} ${symbol}` }),
    ...(accuserReward === null ? {} : { accuserReward: `${accuserReward} ${symbol}` }),
    ...written,
  }
}

/** Rounded up to what a limit can say. */
const gweiUp = (wei: bigint): number => Number((wei + 999n) / 1_000n) / 1e6

const findingRow = ({ name, found, problem }: Finding): Row => [name, problem ? `${found}: ${problem}` : found]

async function parametersOf({ parameters, preset }: DeployOptions): Promise<WrittenParameters> {
  if (parameters && !preset) return readParameters(parameters)
  if (preset && !parameters) return presetParameters(preset)
  throw inputError('no-parameters', 'say what to deploy: give either --parameters FILE or --preset testnet')
}

/** All addresses are known before anything is sent. The file has this name until they are all in use. */
const unfinished = (file: string) => `${file}.unfinished`

/**
 * The manifest of a deployment, new or begun before, and whether an earlier release has completed it.
 * @throws NexusError `manifest-exists` if the file is of another one
 */
async function begun(
  client: Network['client'],
  file: string,
  { settings, attestations, isNew }: { settings: Settings; attestations: Address; isNew: boolean },
): Promise<{ manifest: Manifest; isOfRelease: boolean }> {
  const identity = await reading(() => identifyChain(client))
  // where the file of an earlier run is lost, events are looked for in all blocks
  const deployedAtBlock = isNew ? Number(await reading(() => client.getBlockNumber())) : 0
  const manifest = createManifest(settings, attestations, { chainId: client.chain.id, ...identity, deployedAtBlock })
  const earlier = [file, unfinished(file)].find(one => existsSync(one))
  if (!earlier) return { manifest, isOfRelease: false }
  const known = readManifest(earlier)
  const isOtherChain =
    known.chainId !== manifest.chainId || (await reading(() => hasSameBlocks(client, known))) === false
  const isSame = !isOtherChain && known.accessManager === manifest.accessManager
  if (!isSame)
    throw inputError(
      'manifest-exists',
      `${earlier} is of another deployment: use the same parameters and key to go on with it, or name another file with --manifest`,
      { file: earlier },
    )
  const release = await readEarlierRelease(client as PublicClient, known, manifest)
  // A finished manifest is in use, whatever became of its roles.
  if (release === 'unfinished' && earlier !== file)
    return { manifest: { ...manifest, deployedAtBlock: known.deployedAtBlock }, isOfRelease: false }
  return { manifest: withNewContracts(known, manifest), isOfRelease: release !== null }
}

/** A later version deploys more contracts. They belong to a deployment if they read its evidence and terms. */
function withNewContracts(known: Manifest, { registry, termsStore, contracts, funding }: Manifest): Manifest {
  const isOurs = known.registry === registry && known.termsStore === termsStore
  const manifest = isOurs ? { ...known, contracts: { ...contracts, ...known.contracts } } : known
  // EAS rests on no other contract, so it fits every deployment
  const attestations = known.funding?.attestations ?? funding?.attestations
  return known.funding && attestations ? { ...manifest, funding: { ...known.funding, attestations } } : manifest
}
