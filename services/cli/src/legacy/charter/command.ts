import { charterRegistryAbi } from '@nexus/chain/abi/CharterRegistry'
import { parseAmendment } from '@nexus/governance/legacy/charter/amendment'
import {
  type CarrierView,
  type CharterDeps,
  type CharterView,
  carrierKinds,
  charterIdOf,
  findCharter,
  type Guard,
  type Holder,
  listCharters,
  viewCharter,
} from '@nexus/governance/legacy/charter/charter'
import { registryAt } from '@nexus/governance/registry/contracts'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { Command } from 'commander'
import {
  act,
  type ReasonOptions,
  reasonHashOf,
  type WriteOptions,
  withReason,
  withRole,
} from '../../shared/act-by-role.ts'
import { withExample } from '../../shared/example.ts'
import { readJson } from '../../shared/files.ts'
import { type LookOptions, look, withLook } from '../../shared/look.ts'
import type { Network } from '../../shared/network.ts'
import { emit } from '../../shared/output.ts'
import { parseAddress } from '../../shared/suite.ts'
import { namesOf } from './names.ts'

const SEND = '--rpc $RPC_URL --key-env PRIVATE_KEY'
const CHARTER = 'Name or ID of the charter'
const CHARTERING = 'Needs the role CHARTERING, which opens charters and names their keepers.'

export function command(): Command {
  const charter = new Command('charter').description(
    'Read and amend charters: commitments in words, each linked to what enforces it on chain',
  )
  withExample(withLook(charter.command('list')), 'charter list')
    .description('List the charters, with the version and the keeper of each')
    .action(list)
  withExample(withLook(charter.command('show')), 'charter show "River Rail" --version 2')
    .description(
      'Show the clauses of a charter, and for each one the functions, feeds and policies that enforce it and who controls them',
    )
    .argument('[charter]', `${CHARTER}. Not needed if there is only one`)
    .option('--version <n>', 'Show this version (default: the latest)')
    .action(show)
  withExample(
    withRole(charter.command('open')),
    `charter open "River Rail" --keeper 0x70997970C51812dc3A010C7d01b50e0d17dc79C8 ${SEND}`,
  )
    .description(`Open an empty charter and name its keeper. ${CHARTERING}`)
    .argument('<name>', 'Name of the new charter')
    .requiredOption('--keeper <address>', 'Account that can amend the charter: the timelock of a rail, or the Safe')
    .action(open)
  withExample(
    withReason(withRole(charter.command('change-keeper'))),
    `charter change-keeper "River Rail" --keeper 0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC --reason "The rail has a new timelock" ${SEND}`,
  )
    .description(`Name another keeper for a charter. ${CHARTERING}`)
    .argument('<charter>', CHARTER)
    .requiredOption('--keeper <address>', 'Account that can amend the charter from now on')
    .action(changeKeeper)
  withExample(
    withReason(withRole(charter.command('amend'))),
    `charter amend "River Rail" --file amendment.json --reason "Agreed by the members on 1 March" ${SEND}`,
  )
    .description(
      'Add, reword or repeal clauses of a charter. Only its keeper can do this, with the role CHARTER_KEEPING.',
    )
    .argument('<charter>', CHARTER)
    .requiredOption(
      '--file <file>',
      'Amendment (JSON): {"clauses": [{"label", "text", "carriers"}]}. An empty text repeals the clause',
    )
    .action(amend)
  return charter
}

const depsOf = async (network: Network): Promise<CharterDeps> => ({ ...network, ...(await namesOf(network)) })

const holderText = ({ name, address }: Holder) => (name ? `${name} (${address})` : address)

async function list(options: LookOptions): Promise<void> {
  const charters = await look(options, async network => listCharters(await depsOf(network)))
  emit(options.json === true, charters, () =>
    charters.length === 0
      ? 'No charters found.'
      : charters
          .map(
            one =>
              `${printable(one.name)}\n  version ${one.version}, clauses: ${one.clauses}, keeper: ${holderText(one.keeper)}`,
          )
          .join('\n'),
  )
}

function parseVersionNumber(text: string | undefined): number | undefined {
  if (text === undefined) return undefined
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text)
  throw inputError('bad-version', `invalid --version "${text}": expected a whole number from 1`, { text })
}

async function show(name: string | undefined, options: LookOptions & { version?: string }): Promise<void> {
  const { version, ...looking } = options
  const wanted = parseVersionNumber(version)
  const view = await look(looking, async network => {
    const deps = await depsOf(network)
    return viewCharter(deps, await findCharter(network, name ?? (await onlyName(deps))), wanted)
  })
  emit(options.json === true, view, () => charterText(view))
}

async function onlyName(deps: CharterDeps): Promise<string> {
  const all = await listCharters(deps)
  const [only] = all
  if (only && all.length === 1) return only.name
  const known = all.map(({ name }) => name)
  throw inputError(
    'which-charter',
    known.length === 0
      ? 'there are no charters yet: open one with `nexus charter open`'
      : `several charters exist; name one of: ${known.join(', ')}`,
    { known },
  )
}

function guardText(guard: Guard): string {
  if (guard.kind === 'anyone') return 'anyone can call it'
  if (guard.kind === 'only') return `only ${guard.who} can call it`
  if (guard.kind === 'unknown') return 'not a Nexus contract: unknown who can call it'
  return `needs the role ${guard.role} (${guard.roleId}), held by ${guard.holders.map(holderText).join(', ') || 'no account'}`
}

function carrierText(carrier: CarrierView): string[] {
  if (carrier.kind === 'feed')
    return [
      `feed ${carrier.feedId}`,
      `  new reports have level ${carrier.cap} at most; ${carrier.modelComponent ? `model ${carrier.modelComponent}` : 'not linked to a model'}`,
    ]
  const target = carrier.contract ?? carrier.target
  if (carrier.kind === 'policy') return [`policy ${carrier.policyId} of ${target}: ${carrier.status}`]
  return [`${target}.${carrier.function ?? carrier.selector}`, `  ${guardText(carrier.guard)}`]
}

function charterText(view: CharterView): string {
  const of = view.version === view.latestVersion ? '' : ` of ${view.latestVersion}`
  const clauses = view.clauses.flatMap(({ label, text, textHash, sinceVersion, carriers }) => [
    '',
    `${printable(label)}  (since version ${sinceVersion}${text === null ? ', repealed' : ''})`,
    ...(text === null
      ? []
      : [
          ...text.split('\n').map(line => `  ${printable(line)}`),
          `  hash ${textHash}`,
          ...(carriers.length === 0 ? ['  not enforced on chain'] : ['  enforced by']),
          ...carriers.flatMap(carrierText).map(line => `    ${line}`),
        ]),
  ])
  return [
    `${printable(view.name)}, version ${view.version}${of}, keeper: ${holderText(view.keeper)}`,
    `  hash of all amendments: ${view.charterHash}`,
    ...(view.amendedAt ? [`  last amended ${formatUtcSeconds(view.amendedAt)}`] : []),
    ...clauses,
  ].join('\n')
}

async function open(name: string, options: WriteOptions & { keeper: string }): Promise<void> {
  const keeper = parseAddress(options.keeper)
  const charterId = charterIdOf(name)
  const calls = [{ contract: 'CharterRegistry', function: 'open', args: [name, keeper] }] as const
  const rows: [string, string][] = [
    ['name', name],
    ['id', charterId],
    ['keeper', keeper],
  ]
  await act(options, async () => ({ title: 'Open a charter', calls, effects: { charterId, name, keeper }, rows }), {
    restricted: true,
  })
}

async function changeKeeper(text: string, options: WriteOptions & ReasonOptions & { keeper: string }): Promise<void> {
  const keeper = parseAddress(options.keeper)
  const reasonHash = await reasonHashOf(options)
  await act(
    options,
    async network => {
      const { charterId, name } = await findCharter(network, text)
      return {
        title: 'Change the keeper of a charter',
        calls: [{ contract: 'CharterRegistry', function: 'changeKeeper', args: [charterId, keeper, reasonHash] }],
        effects: { charterId, name, keeper, reasonHash },
        rows: [
          ['charter', name],
          ['keeper', keeper],
          ['reason', reasonHash],
        ],
      }
    },
    { restricted: true },
  )
}

async function amend(text: string, options: WriteOptions & ReasonOptions & { file: string }): Promise<void> {
  const json = await readJson(options.file)
  const reasonHash = await reasonHashOf(options)
  await act(
    options,
    async network => {
      const { charterId, name } = await findCharter(network, text)
      const { contracts } = await namesOf(network)
      const clauses = parseAmendment(json, contracts, network.manifest)
      const { version } = await network.client.readContract({
        ...{ address: registryAt(network.manifest, 'charter'), abi: charterRegistryAbi, functionName: 'charterOf' },
        args: [charterId],
      } as const)
      return {
        title: 'Amend a charter',
        calls: [{ contract: 'CharterRegistry', function: 'amend', args: [charterId, version, clauses, reasonHash] }],
        effects: { charterId, name, version: version + 1, clauses, reasonHash },
        rows: [
          ['charter', `${name}, version ${version} → ${version + 1}`],
          ...clauses.map((clause): [string, string] => [
            clause.label,
            clause.text === ''
              ? 'repealed'
              : `${clause.text.length} characters, enforced by: ${clause.carriers.map(({ kind }) => carrierKinds[kind]).join(', ') || 'nothing on chain'}`,
          ]),
          ['reason', reasonHash],
        ],
      }
    },
    { restricted: true },
  )
}
