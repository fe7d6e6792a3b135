/** Calls of any function of the network, from its ABIs. Each argument is a plausible value, chosen by its name and type. */
import { contractsOf } from '@nexus/governance/contracts'
import { ARBITRATION } from '@nexus/governance/credentials'
import { roles } from '@nexus/governance/powers/roles'
import { DAY } from '@nexus/kit/time'
import { type AbiFunction, type AbiParameter, type Address, encodeFunctionData, zeroHash } from 'viem'
import type { Call, Person } from './chain.ts'
import { describeProposal } from './decisions.ts'
import { encodeHistory, type Game, listHistory, pick, send, signReport } from './game.ts'
import { arbiters, at, keeper, whole } from './network.ts'
import { depositor, follower, type Season } from './season.ts'

export interface Door {
  /** Such as `CoverPools.end`. */
  name: string
  to: Address
  item: AbiFunction
}

/** Anyone can make a gift to a cover's holders, and they would get more than the true amount. */
const GIFTS = ['CoverPools.compensate', 'PoolCompensation.compensate']

/** Every function that a transaction can call, in all contracts of the manifest but the token. */
export function listDoors(w: Season): Door[] {
  const all = [...contractsOf(w.manifest), { name: 'LostSeats', address: w.lostSeats.address, abi: w.lostSeats.abi }]
  return all
    .filter(({ address }) => address !== w.token.address)
    .flatMap(({ name, address, abi }) =>
      abi
        .filter((item): item is AbiFunction => item.type === 'function' && item.stateMutability.includes('payable'))
        .map(item => ({
          name: `${address === w.bonds.address ? 'EvidenceBonds' : name}.${item.name}`,
          to: address,
          item,
        })),
    )
    .filter(({ name }) => !GIFTS.includes(name))
}

/** Keys are a type and the names that it has in the ABIs. A list is picked from. */
function describeValues(game: Game, doors: readonly Door[]): Record<string, () => unknown> {
  const { w, packs, random } = game
  const one = <T>(list: readonly T[]) => (list.length > 0 ? pick(game, list) : undefined)
  const addressesOf = (...people: { address: Address }[]) => people.map(({ address }) => address)
  const own = addressesOf(...game.own)
  const victims = addressesOf(depositor, follower, keeper, at(arbiters, 1), ...w.covers.map(({ holder }) => holder))
  const coverIds = w.covers.map(({ id }) => id)
  const pack = () => one(packs.slice(-8))
  const version = async (more = 0) => 1 + random((await w.registry.currentConfigVersion()) + more)
  const history = () => listHistory(game, pick(game, w.covers))
  const call = () => createCall(game, doors, pick(game, doors))
  async function report() {
    const signed = pack()
    // Signatures are public. An operator can also sign alone.
    const signers = w.operators.flatMap((operator, n) => (game.own.includes(operator) ? [n] : []))
    return signed && signReport(game, signed, signers.length > 0 && random(2) === 0 ? signers : undefined)
  }
  return {
    'address to holder holders provider seller issuer newAuthority standIn': () => one(own),
    'address account from owner arbiter payer caller': () => one([...own, ...victims]),
    'address operator operators': () => one(addressesOf(...w.operators)),
    'address asset token': () => w.token.address,
    'address book': () => w.compensation.address,
    'address bonds bonds_': () => w.bonds.address,
    'address disputes': () => w.disputes.address,
    'address facility': () => w.facility,
    'address next': () => w.nextFacility,
    'address target': () => one(doors)?.to,
    'bytes32 aepId falseAep': () => pack()?.aepId,
    'bytes32 feedId topic': () => pick(game, w.subjects).feedId,
    'bytes32 field': () => ARBITRATION,
    'bytes32 committeeId': async () => w.bonds.committeeIdOf(...w.describeCommittee(await version(1))),
    'bytes32 id': () => one([...game.decisions.values()])?.id,
    'bytes data': async () => (await call()).data,
    'bytes evidence': async () => encodeHistory(await history()),
    'uint8 seatId': () => one([0, 5, 5]),
    'uint8 level': () => 3,
    'uint32 configVersion': () => version(),
    'uint40 activeFrom expiresAt termEndsAt': () => w.chain.now() + (3 + random(400)) * DAY,
    'uint40 durationSeconds': () => 3 * DAY,
    'uint64 roleId': () => one([0n, ...roles.map(({ id }) => id)]),
    'uint256 assets coverAssets value values most': () => one([1n, whole(100), whole(1_000)]),
    'uint256 caseId': () => one([...game.cases.values()]),
    'uint256 credentialId': () => BigInt(1 + random(arbiters.length)),
    'uint256 coverId': () => one(coverIds),
    'uint256 poolId': () => w.poolId,
    'uint256 id ids': () => one([w.poolId, w.layerId, ...coverIds]),
    'tuple[] packs': history,
    'tuple report one other': report,
    'tuple claim': () => pack()?.claim,
    'tuple said': () => pack()?.answer,
    'tuple order': () => w.order,
    'tuple recipient': () => w.recipient,
    'tuple proposal': async () => describeProposal(w, 5, [await call()]),
  }
}

async function createCall(game: Game, doors: readonly Door[], { name, to, item }: Door): Promise<Call> {
  const values = Object.entries(describeValues(game, doors))
  async function createValue(parameter: AbiParameter): Promise<unknown> {
    const { type, name = '' } = parameter
    const [, named] = values.find(([key]) => key.startsWith(`${type} `) && key.split(' ').includes(name)) ?? []
    const value = await named?.()
    if (value !== undefined) return value
    const [, itemType, length] = /^(.*)\[(\d*)\]$/.exec(type) ?? []
    if (itemType) return createValues(Array(Number(length || 1)).fill({ ...parameter, type: itemType }))
    if ('components' in parameter) return createValues(parameter.components)
    if (type === 'address') return pick(game, game.own).address
    if (type === 'bool') return game.random(2) === 0
    if (type.includes('int')) return BigInt(game.random(4))
    return type === 'string' ? 'why' : zeroHash.slice(0, 2 + 2 * Number(type.slice('bytes'.length)))
  }
  async function createValues(parameters: readonly AbiParameter[]) {
    const list = []
    for (const parameter of parameters) list.push(await createValue(parameter))
    return list
  }
  const args = await createValues(item.inputs)
  return { to, name, args, data: encodeFunctionData({ abi: [item], args }) }
}

/** Most such calls are refused, for any reason. */
export async function knock(game: Game, from: Person, doors: readonly Door[], door: Door): Promise<void> {
  const call = await createCall(game, doors, door)
  if ((await game.w.chain.findRefusal(from, call)) === undefined) await send(game, from, call)
}
