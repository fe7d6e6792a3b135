/** Reads changes from the logs of a simulation. Every log counts: one without a sentence of its own is listed by its name. */
import type { Unit } from '@nexus/actions/asset'
import {
  type Address,
  ethAddress,
  getAddress,
  type Log,
  maxInt256,
  parseAbi,
  parseEventLogs,
  toEventSelector,
  zeroAddress,
} from 'viem'
import type { Change } from './effect.ts'
import { type Names, roleText } from './names.ts'

const tokenEvents = /* @__PURE__ */ parseAbi([
  'event Transfer(address indexed from, address indexed to, uint256 value)',
  'event Transfer(address indexed from, address indexed to, uint256 indexed id)',
  'event TransferSingle(address indexed operator, address indexed from, address indexed to, uint256 id, uint256 value)',
  'event TransferBatch(address indexed operator, address indexed from, address indexed to, uint256[] ids, uint256[] values)',
  'event Approval(address indexed owner, address indexed spender, uint256 value)',
  'event Approval(address indexed owner, address indexed spender, uint256 indexed id)',
])

/** Of OpenZeppelin's contracts, ERC-1967 proxies and Safe 1.5. */
const powerEvents = /* @__PURE__ */ parseAbi([
  'event ApprovalForAll(address indexed owner, address indexed account, bool approved)',
  'event RoleGranted(uint64 indexed roleId, address indexed account, uint32 delay, uint48 since, bool newMember)',
  'event RoleRevoked(uint64 indexed roleId, address indexed account)',
  'event RoleAdminChanged(uint64 indexed roleId, uint64 indexed admin)',
  'event TargetFunctionRoleUpdated(address indexed target, bytes4 selector, uint64 indexed roleId)',
  'event RoleGranted(bytes32 indexed role, address indexed account, address indexed sender)',
  'event RoleRevoked(bytes32 indexed role, address indexed account, address indexed sender)',
  'event AuthorityUpdated(address account)',
  'event OwnershipTransferred(address indexed previous, address indexed account)',
  'event AdminChanged(address previous, address account)',
  'event Upgraded(address indexed account)',
  'event BeaconUpgraded(address indexed account)',
  'event ChangedFallbackHandler(address indexed account)',
  'event EnabledModule(address indexed account)',
  'event DisabledModule(address indexed account)',
  'event ChangedGuard(address indexed account)',
  'event ChangedModuleGuard(address indexed account)',
  'event AddedOwner(address indexed account)',
  'event RemovedOwner(address indexed account)',
  'event ChangedThreshold(uint256 threshold)',
])

const holdEvents = /* @__PURE__ */ parseAbi([
  'event CommitteeHeld(uint32 indexed configVersion, address indexed operator, uint40 heldFrom, uint40 heldUntil)',
])

export interface Allowance {
  token: Address
  owner: Address
  spender: Address
  assets: bigint
}

export interface LogContext {
  names: Names
  accessManager: Address
  safe: Address | undefined
  registry?: Address
  /** Of the simulated block, in Unix seconds. */
  time?: number
  /** The contracts that had no code before. */
  created: ReadonlySet<Address>
  /** @param token null for the chain's own currency */
  unitOf(token: Address | null): Promise<Unit>
}

const tokenEventIn = (log: Log) => parseEventLogs({ abi: tokenEvents, logs: [log] })[0]

/** The last ERC-20 approval of each owner, spender and token. */
export function allowancesIn(logs: readonly Log[]): Allowance[] {
  const last = new Map<string, Allowance>()
  for (const event of logs.map(tokenEventIn)) {
    if (event?.eventName !== 'Approval' || !('value' in event.args)) continue
    const { owner, spender, value: assets } = event.args
    const token = getAddress(event.address)
    last.set(`${token}${owner}${spender}`, { token, owner, spender, assets })
  }
  return [...last.values()]
}

export async function changesInLogs(
  context: LogContext,
  logs: readonly Log[],
  allowances: readonly Allowance[],
): Promise<Change[]> {
  const { names, created } = context
  const changes = [...created].map((address): Change => ({ kind: 'created', contract: names.party(address) }))
  const others: Log[] = []
  for (const log of logs) {
    const event = tokenEventIn(log)
    if (event?.eventName === 'Approval' && 'id' in event.args) {
      const { owner, spender, id } = event.args
      const amount = { assets: 1n, token: unitOfId(names, log.address, id) }
      changes.push({ kind: 'allowance', account: names.party(spender), amount, owner: names.party(owner) })
    }
    // A new contract only sets itself up.
    if (event || created.has(getAddress(log.address))) continue
    const change = powerIn(context, log) ?? liftedHoldIn(context, log)
    if (change) changes.push(change)
    else others.push(log)
  }
  return [
    ...changes,
    ...(await Promise.all(allowances.map(one => allowanceChange(context, one)))),
    ...(await balanceChanges(context, logs)),
    ...otherEvents(names, others),
  ]
}

function unitOfId({ party }: Names, token: Address, id: bigint): Unit {
  const { name, address } = party(token)
  return { symbol: `× ${name ?? address} #${id}`, decimals: 0 }
}

async function allowanceChange({ names, unitOf }: LogContext, allowance: Allowance): Promise<Change> {
  const { token, assets } = allowance
  const [account, owner] = [names.party(allowance.spender), names.party(allowance.owner)]
  if (assets > 0n && assets < maxInt256)
    return { kind: 'allowance', account, amount: { assets, token: await unitOf(token) }, owner }
  return { kind: assets === 0n ? 'allowance-removed' : 'allowance-all', account, contract: names.party(token), owner }
}

/** @returns the token ID, if the token has IDs, and the amount of each transfer in the log */
function transfersIn(log: Log): { from: Address; to: Address; id: bigint | null; assets: bigint }[] {
  const event = tokenEventIn(log)
  if (!event || event.eventName === 'Approval') return []
  const { args } = event
  const { from, to } = args
  if ('ids' in args) return args.ids.map((id, n) => ({ from, to, id, assets: args.values[n] ?? 0n }))
  return [{ from, to, id: 'id' in args ? args.id : null, assets: 'value' in args ? args.value : 1n }]
}

/** The sum of all transfers, for each account and token. */
function balanceChanges({ names, unitOf }: LogContext, logs: readonly Log[]): Promise<Change[]> {
  const sums = new Map<string, { token: Address; id: bigint | null; account: Address; sum: bigint }>()
  function add(token: Address, id: bigint | null, account: Address, assets: bigint) {
    const key = `${token} ${id} ${account}`
    sums.set(key, { token, id, account, sum: (sums.get(key)?.sum ?? 0n) + assets })
  }
  for (const log of logs)
    for (const { from, to, id, assets } of transfersIn(log)) {
      add(getAddress(log.address), id, from, -assets)
      add(getAddress(log.address), id, to, assets)
    }
  const changed = [...sums.values()].filter(({ account, sum }) => sum !== 0n && account !== zeroAddress)
  return Promise.all(
    changed.map(async ({ token, id, account, sum }): Promise<Change> => {
      const unit =
        id === null ? await unitOf(token === getAddress(ethAddress) ? null : token) : unitOfId(names, token, id)
      const amount = { assets: sum < 0n ? -sum : sum, token: unit }
      return { kind: sum < 0n ? 'loss' : 'gain', account: names.party(account), amount }
    }),
  )
}

/** Any contract can emit any event. So only the network's own AccessManager and Safe speak of its roles and seats. */
function powerIn({ names, accessManager, safe }: LogContext, log: Log): Change | null {
  const [event] = parseEventLogs({ abi: powerEvents, logs: [log] })
  if (!event) return null
  const { party, gate } = names
  const contract = party(log.address)
  const isManager = contract.address === accessManager
  const inContract = (role: bigint | string) => `${role} @ ${contract.name ?? contract.address}`
  const roleOf = (roleId: bigint) => (isManager ? roleText(roleId) : inContract(roleId))
  switch (event.eventName) {
    case 'ApprovalForAll': {
      const { owner, account, approved } = event.args
      const kind = approved ? 'allowance-all' : 'allowance-removed'
      return { kind, account: party(account), contract, owner: party(owner) }
    }
    case 'RoleGranted':
    case 'RoleRevoked': {
      const { args } = event
      const [account, isGranted] = [party(args.account), event.eventName === 'RoleGranted']
      if (isGranted && isManager && 'roleId' in args && args.roleId === 0n) return { kind: 'control', account }
      const role = 'roleId' in args ? roleOf(args.roleId) : inContract(args.role)
      return { kind: isGranted ? 'role' : 'role-removed', account, role }
    }
    case 'RoleAdminChanged':
      return { kind: 'role-admin', role: roleOf(event.args.roleId), admin: roleOf(event.args.admin) }
    case 'TargetFunctionRoleUpdated':
      return isManager ? gate(event.args.target, event.args.selector, event.args.roleId) : null
    case 'AuthorityUpdated':
    case 'OwnershipTransferred':
    case 'AdminChanged':
    case 'EnabledModule':
      return { kind: 'controller', contract, account: party(event.args.account) }
    case 'DisabledModule':
      return { kind: 'module-removed', contract, account: party(event.args.account) }
    case 'Upgraded':
    case 'BeaconUpgraded':
    case 'ChangedFallbackHandler':
      return { kind: 'code', contract, account: party(event.args.account) }
    case 'ChangedGuard':
    case 'ChangedModuleGuard':
      return event.args.account === zeroAddress
        ? { kind: 'guard-removed', contract }
        : { kind: 'guard', contract, account: party(event.args.account) }
    case 'AddedOwner':
    case 'RemovedOwner':
      return contract.address === safe
        ? { kind: event.eventName === 'AddedOwner' ? 'seat' : 'seat-removed', account: party(event.args.account) }
        : null
    case 'ChangedThreshold':
      return { kind: 'threshold', contract, count: Number(event.args.threshold) }
  }
}

/** The registry lifts a hold with the event that placed it, and an end that has come. */
function liftedHoldIn({ names, registry, time = 0 }: LogContext, log: Log): Change | null {
  const [event] = getAddress(log.address) === registry ? parseEventLogs({ abi: holdEvents, logs: [log] }) : []
  if (!event || event.args.heldUntil > time) return null
  // with the fields of `events`, as which earlier releases showed it
  const contract = names.party(getAddress(log.address))
  return { kind: 'hold-ended', committee: event.args.configVersion, contract, events: event.eventName }
}

/** Names only: the arguments of an event can hold a stranger's text. */
function otherEvents({ byAddress, party }: Names, logs: readonly Log[]): Change[] {
  const emitters = new Set(logs.map(({ address }) => getAddress(address)))
  return [...emitters].flatMap((address): Change[] => {
    const events = byAddress.get(address)?.abi.filter(item => item.type === 'event') ?? []
    const known = new Map(events.map(item => [toEventSelector(item), item.name]))
    const found = logs.filter(log => getAddress(log.address) === address).map(log => known.get(log.topics[0] ?? '0x'))
    const read = found.filter(name => name !== undefined)
    const [contract, count] = [party(address), found.length - read.length]
    return [
      ...(read.length > 0 ? [{ kind: 'events', contract, events: [...new Set(read)].join(', ') } as const] : []),
      ...(count > 0 ? [{ kind: 'unread-events', contract, count } as const] : []),
    ]
  })
}
