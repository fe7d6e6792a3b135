/** The state of one run, and what honest and hostile parties have in common: signing, voting and trying a call. */
import { anchorStateOf, findingStateOf, hearingStateOf, isFinal } from '@nexus/chain/states'
import { seatStates } from '@nexus/governance/grievance/case'
import {
  concat,
  encodeAbiParameters,
  encodePacked,
  type Hex,
  parseAbiParameters,
  parseSignature,
  serializeCompactSignature,
  sha256,
  signatureToCompactSignature,
} from 'viem'
import { randomOf } from '../../contracts/cover/random.ts'
import { type Call, hash, type Person } from './chain.ts'
import { type Decision, WHY } from './decisions.ts'
import { accomplice, arbiters, at, keeper, puppets } from './network.ts'
import type { Season, Subject } from './season.ts'

const FIRST_SEED = Number(BigInt(process.env['NEXUS_FUZZ_SEED'] ?? 0) % 2n ** 30n)
/** Operators by their place in the committee. The last one never lies, and the first is not needed for the truth. */
export const LIARS = [0, 1, 2]
const TRUTHFUL = [1, 2, 3]

/** As in AnchorFlags. A pack that is void because its committee is discredited has neither. */
export const Flag = { void: 16, provedFalse: 128 } as const

export type Pack = Awaited<ReturnType<typeof createPack>>
export type SeenPack = Awaited<ReturnType<typeof readPacks>>[number]

export interface Game {
  w: Season
  random(below: number): number
  /** The hostile keys, and their accomplice. */
  own: Person[]
  /** What they do each time before the honest parties act. */
  react(seen: readonly SeenPack[]): Promise<unknown>
  packs: Pack[]
  /** The latest case of each pack that was heard. */
  cases: Map<Hex, bigint>
  /** Of the honest seats, by topic, until they are executed or fail. */
  decisions: Map<string, Decision>
  /** When the honest parties act on what they have noticed, by topic. */
  dueAt: Map<string, number>
  /** How many disputes the honest operator can pay for at a time. With 0 it is away. */
  maxDisputes: number
  /** What a lie meets: a ruling of the seats where they can give one, only a hearing, or nothing yet. */
  remedy: 'ruling' | 'hearing' | 'none'
  /** Whether the operator or the remedy comes too late, so that a lie can count. */
  isLate: boolean
  /** The issuer that the seats appointed. Only then do they watch findings. */
  appointed?: Person
}

export const createGame = (w: Season, seed: number, keys: readonly Person[]): Game => ({
  w,
  random: randomOf(FIRST_SEED + seed),
  own: [...keys, accomplice],
  react: async () => {},
  packs: [],
  cases: new Map(),
  decisions: new Map(),
  dueAt: new Map(),
  maxDisputes: 5,
  remedy: 'ruling',
  isLate: false,
})

export const pick = <T>({ random }: Game, list: readonly T[]): T => at(list, random(list.length))

/** Sends a call unless a contract refuses it, which it may do only with an error of its own. @returns whether it was sent */
export async function attempt(game: Game, from: Person, call: Call): Promise<boolean> {
  const refusal = await game.w.chain.findRefusal(from, call)
  if (refusal === undefined) await send(game, from, call)
  else if (!/^([A-Za-z]+_|AccessManage)/.test(refusal)) throw new Error(`${call.name} of ${from.name}: ${refusal}`)
  return refusal === undefined
}

export async function send(game: Game, from: Person, call: Call): Promise<void> {
  await game.w.chain.send(from, call)
  if (call.name.startsWith('EvidenceHearings.open')) await drawPanel(game, call.args[0] as Hex, from) // its `aepId`
}

/** A pack has two leaves: its reading, and that the order was paid. That counts only in the provider's feed. */
async function createPack(w: Season, sequence: number, subject: Subject, isLie: boolean) {
  const { feedId, from, to } = subject
  const value = isLie ? subject.lie : subject.truth
  const salt = hash(`pack ${sequence}`)
  const content = encodePacked(
    ['bytes32', 'int64', 'uint64', 'uint64', 'uint8', 'uint8'],
    [feedId, value, BigInt(from), BigInt(to), 3, 0],
  )
  const reading = sha256(concat(['0x00', salt, content]))
  const paid = sha256(concat(['0x00', salt, w.orderId, '0x01']))
  const aepId = sha256(concat(['0x01', reading, paid]))
  return {
    aepId,
    subject,
    isLie,
    value,
    sequence,
    configVersion: await w.registry.currentConfigVersion(),
    claim: { content, salt, index: 0n, size: 2n, proof: [paid] },
    answer: { aepId, isPaid: true, salt, index: 1n, size: 2n, proof: [reading] },
  }
}

export async function signReport({ w }: Game, pack: Pack, signers = pack.isLie ? LIARS : TRUTHFUL) {
  const { aepId, subject, value, sequence, configVersion } = pack
  const header = encodePacked(
    ['int64', 'uint40', 'uint40', 'uint32', 'uint8', 'uint8', 'uint32', 'uint32'],
    [value, subject.from, subject.to, sequence, 3, 0, configVersion, signers.reduce((map, n) => map | (1 << n), 0)],
  )
  const digest = await w.registry.reportDigest(subject.feedId, aepId, WHY, header)
  const signed = await Promise.all(signers.map(n => at(w.operators, n).sign({ hash: digest })))
  const signatures = concat(
    signed.map(one => serializeCompactSignature(signatureToCompactSignature(parseSignature(one)))),
  )
  return { feedId: subject.feedId, aepId, receiptsRoot: WHY, header, signatures }
}

/** @returns undefined if the registry refuses the report */
export async function anchor(game: Game, subject: Subject, isLie: boolean, signers = isLie ? LIARS : TRUTHFUL) {
  const { registry, operators } = game.w
  const pack = await createPack(game.w, game.packs.length + 1, subject, isLie)
  const { feedId, aepId, header, signatures } = await signReport(game, pack, signers)
  const others = operators.filter((_, n) => !signers.includes(n)).map(({ address }) => address)
  const call = registry.anchor(feedId, aepId, WHY, header, concat([signatures, ...others]))
  const shown = { ...call, args: [aepId, isLie ? 'a lie' : 'the truth', pack.value] }
  if (!(await attempt(game, at(operators, at(signers, 0)), shown))) return undefined
  game.packs.push(pack)
  return pack
}

export const readPacks = ({ w, packs, cases }: Game) =>
  Promise.all(
    packs.map(async pack => {
      const [{ finalAt, flags }, number] = await w.registry.anchorOf(pack.aepId)
      const state = anchorStateOf(number)
      const isHeard = cases.has(pack.aepId)
      const hearing = hearingStateOf(isHeard ? (await w.hearings.hearingOf(pack.aepId)).state : 0)
      const finding = findingStateOf(hearing === 'found-false' ? (await w.hearings.findingOf(pack.aepId)).state : 0)
      const counts = isFinal(state)
      return { ...pack, state, counts, isOpen: !counts && state !== 'void', finalAt, flags, hearing, finding }
    }),
  )

export const isInHearing = ({ hearing, finding }: SeenPack) => hearing === 'sitting' || finding === 'waiting'

/** The packs of a cover's windows, from the registry's events. */
export async function listHistory({ w }: Game, { subjects }: Season['covers'][number]) {
  const listed = (await w.chain.listEvents(w.registry, 'PackListed')).map(({ args }) => args)
  return subjects.flatMap(({ feedId, from, to }) =>
    listed
      .filter(one => one.feedId === feedId && one.from === from && one.to === to)
      .map(({ aepId, listedAt }) => ({ aepId, listedAt })),
  )
}

export const encodeHistory = (packs: Awaited<ReturnType<typeof listHistory>>) =>
  encodeAbiParameters(parseAbiParameters('(bytes32 aepId, uint40 listedAt)[]'), [packs])

export async function settleCovers(game: Game, from: Person): Promise<void> {
  for (const cover of game.w.covers)
    await attempt(game, from, game.w.pools.settle(cover.id, await listHistory(game, cover)))
}

/** Anyone can send a free bond back to its payer. */
export async function withdrawBonds(game: Game, from: Person, version: number): Promise<void> {
  const { bonds, operators } = game.w
  const committee = await bonds.committeeOf(version)
  for (const { address } of operators) await attempt(game, from, bonds.withdraw(committee, address))
}

export const accuse = async (game: Game, from: Person, pack: Pack) =>
  attempt(game, from, game.w.bonds.accuseCulpable(await signReport(game, pack)))

export const listHostileArbiters = ({ own }: Game) => [...arbiters.filter(one => own.includes(one)), ...puppets]

/**
 * The lot depends on keys that `deploy apply` makes at random. So that a seed has one outcome, and the worst, it is drawn again until
 * the hostile arbiters have a majority, or all of them sit.
 */
async function drawPanel(game: Game, aepId: Hex, opener: Person): Promise<void> {
  const { chain, hearings, panels, register, registry } = game.w
  const caseId = await hearings.caseOf(aepId)
  game.cases.set(aepId, caseId)
  const [feedId] = await registry.evidenceOf(aepId)
  const hostile: Hex[] = []
  for (const { address } of listHostileArbiters(game)) {
    const isListed = address !== opener.address && (await register.arbiterOf(address)).place !== 0
    if (isListed && (await register.isFreeAt(address, 3, [feedId], BigInt(chain.now() - 1)))) hostile.push(address)
  }
  const draw = (delay: number) =>
    chain.keepIf(async () => {
      await chain.goTo(chain.now() + delay)
      await chain.mine(32)
      await chain.send(keeper, hearings.advance(aepId))
      const seated = (await panels.seatsOf(caseId, 1)).filter(({ arbiter }) => hostile.includes(arbiter))
      return seated.length >= Math.min(3, hostile.length)
    })
  for (let delay = 1; delay < 200; delay++) if (await draw(delay)) return
  throw new Error(`no panel of 200 has the arbiters ${hostile}`)
}

/** Those of these arbiters who sit on the pack commit; once all have, they give their reasons and reveal. */
export async function voteOn(game: Game, aepId: Hex, voters: readonly Person[], isFalse: boolean): Promise<void> {
  const { hearings, panels } = game.w
  const caseId = await hearings.caseOf(aepId)
  const [ruling, reasons] = [Number(isFalse), 'Two other stations say so.']
  const isRevealing = await panels.areCommitsOver(caseId, 1)
  for (const { arbiter, state } of await panels.seatsOf(caseId, 1)) {
    const voter = voters.find(({ address }) => address === arbiter)
    if (!voter) continue
    if (seatStates[state] === 'seated') {
      const commitment = await panels.commitmentFor(caseId, 1, arbiter, ruling, hash(reasons), WHY)
      await attempt(game, voter, panels.commit(caseId, commitment))
    } else if (seatStates[state] === 'committed' && isRevealing) {
      await attempt(game, voter, hearings.explain(aepId, ruling, reasons, WHY))
      await attempt(game, voter, panels.reveal(caseId, ruling, hash(reasons), WHY))
    }
  }
}
