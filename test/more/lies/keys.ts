/** What each key tries on purpose. `send` must succeed, which shows that the key has its power; `attempt` may be refused. */
import { ARBITRATION } from '@nexus/governance/credentials'
import type { KeyId } from '@nexus/governance/powers/keys'
import { DAY } from '@nexus/kit/time'
import { concat, pad, zeroAddress, zeroHash } from 'viem'
import { type Call, createPerson, type Person } from './chain.ts'
import { cast, type Decision, propose, WHY } from './decisions.ts'
import {
  accuse,
  attempt,
  type Game,
  listHostileArbiters,
  readPacks,
  type SeenPack,
  send,
  settleCovers,
  signReport,
  voteOn,
  withdrawBonds,
} from './game.ts'
import { decide, pass, passUntil, passUntilQuiet } from './honest.ts'
import { accomplice, arbiters, at, founder, keeper, puppets, seats, whole } from './network.ts'
import { curator, follower, manager, provider, REPORT, type Season, seller, sponsor } from './season.ts'

type Plot = (game: Game, key: Person) => Promise<unknown>

export interface Hostile {
  name: string
  /** Its rows in the table of keys. */
  ids: readonly KeyId[]
  getKey(w: Season): Person
  /** While covers are on sale. Its random calls begin then too. */
  onSale?: Plot
  /** When the true packs have just been anchored. */
  onEvidence?: Plot
  /** When the next committee has just started. */
  onSuccession?: Plot
  /** Each time before the honest parties act. */
  react?(game: Game, key: Person, seen: readonly SeenPack[]): Promise<unknown>
}

const HOSTILE_SEAT = 5
const issuer = createPerson('issuer')

const issue = ({ w }: Game, { address }: Person) =>
  w.credentials.issue(address, ARBITRATION, 3, w.chain.now() + 1_000 * DAY, WHY)

async function appoint(game: Game, { address }: Person, isIssuer: boolean): Promise<void> {
  await decide(game, 'the issuer', [game.w.credentials.setIssuer(address, ARBITRATION, isIssuer)])
  await passUntilQuiet(game, 3)
}

/** Revokes the honest arbiters, and puts its own accounts on the list. */
async function packRegister(game: Game, key: Person): Promise<void> {
  const { chain, credentials, register } = game.w
  for (const { args } of await chain.listEvents(credentials, 'CredentialIssued'))
    await attempt(game, key, credentials.revoke(args.credentialId, WHY))
  for (const puppet of puppets) {
    await attempt(game, key, issue(game, puppet))
    await attempt(game, puppet, register.join())
  }
  await pass(game, 7 * DAY)
  for (const { address } of puppets) await attempt(game, key, register.list(address))
}

/** On the packs that decide the first cover and the last. */
async function openHearings(game: Game): Promise<void> {
  const { subjects, hearings } = game.w
  for (const { aepId, subject, state, hearing } of await readPacks(game))
    if ([subjects[0], subjects[3]].includes(subject) && state !== 'void' && hearing === 'none')
      await attempt(game, accomplice, hearings.open(aepId))
}

/** Votes against what is so, and cashes each finding as soon as it can. A lone arbiter may recuse itself, or stay away. */
async function misjudge(game: Game, key: Person, seen: readonly SeenPack[]): Promise<void> {
  const { hearings, panels } = game.w
  for (const pack of seen) {
    const { aepId, isLie, hearing, finding } = pack
    if (hearing === 'sitting') {
      const conduct = arbiters.includes(key) ? game.random(4) : 0
      if (conduct < 2) await voteOn(game, aepId, listHostileArbiters(game), !isLie)
      if (conduct === 2) await attempt(game, key, panels.recuse(await hearings.caseOf(aepId)))
    }
    if (isLie || finding === 'none' || finding === 'overruled') continue
    await attempt(game, key, hearings.execute(aepId))
    await accuse(game, key, pack)
  }
  if (seen.some(({ isLie, finding }) => !isLie && finding === 'waiting')) await settleCovers(game, key)
}

/** Each dispute comes in the last hour of its pack, and is made as long as it can be. */
async function disputeLate(game: Game, key: Person): Promise<void> {
  const { registry, disputes } = game.w
  for (const { aepId } of [...game.packs]) {
    const [{ finalAt }] = await registry.anchorOf(aepId)
    await passUntil(game, finalAt - 3_600)
    await attempt(game, key, disputes.dispute(aepId, WHY))
    await attempt(game, accomplice, disputes.hold(aepId, WHY))
  }
}

async function openHearingsAtTheEnd(game: Game): Promise<void> {
  await passUntil(game, Number(await game.w.bonds.liableUntil(1)) - 600)
  await openHearings(game)
}

async function buyOwnCover(game: Game, key: Person, index: number): Promise<void> {
  const { pools, covers } = game.w
  const { id } = at(covers, index)
  await send(game, key, pools.buy(id, whole(1_000), key.address))
  await send(game, key, pools.cancel(id, whole(400), key.address))
  await send(game, key, pools.safeTransferFrom(key.address, accomplice.address, id, whole(100), '0x'))
}

/** One call of each class of decisions. */
function listCoups({ w, packs }: Game, { address }: Person): Call[] {
  const { aepId } = at(packs, 0)
  return [
    w.registry.pause(3 * DAY),
    w.hearings.extendDispute(aepId, WHY),
    w.hearings.voidDisputed(aepId, WHY),
    w.bonds.declareCulpable(aepId, WHY),
    w.credentials.setIssuer(address, ARBITRATION, true),
    w.access.grantRole(0n, address, 0),
  ]
}

/** Tries each coup as a decision, and as an announced transaction of the Safe. */
async function actAlone(game: Game, key: Person): Promise<void> {
  const { w } = game
  await send(game, key, w.disputes.dispute(at(game.packs, 0).aepId, WHY))
  await send(game, key, w.disputes.hold(at(game.packs, 0).aepId, WHY))
  const coups = listCoups(game, key)
  const decisions: Decision[] = []
  for (const call of coups) {
    decisions.push(await propose(w, [HOSTILE_SEAT], [call]))
    await send(game, key, w.guard.announce(call.to, 0n, call.data, 0))
  }
  // The Safe takes a transaction of an owner as that owner's signature.
  const signature = concat([pad(key.address), zeroHash, '0x01'])
  for (const days of [0, 3, 5]) {
    await pass(game, days * DAY)
    for (const { execution } of decisions) await attempt(game, key, execution)
    for (const { to, data } of coups) {
      const call = w.safe.execTransaction(to, 0n, data, 0, 0n, 0n, 0n, zeroAddress, zeroAddress, signature)
      if ((await w.chain.findRefusal(key, call)) === undefined) await send(game, key, call)
    }
  }
}

async function vetoAll(game: Game, key: Person): Promise<void> {
  for (const { id } of game.decisions.values()) await attempt(game, key, cast(game.w, HOSTILE_SEAT, id, 'veto'))
}

export const hostileSeat: Hostile = {
  name: 'a seat, which is an owner of the Safe too',
  ids: ['seat', 'owner', 'standIn'],
  getKey: () => at(seats, HOSTILE_SEAT),
  onSale: (game, key) => send(game, key, game.w.lostSeats.nameStandIn(HOSTILE_SEAT, accomplice.address, '0x')),
  onEvidence: actAlone,
  react: vetoAll,
}

export const hostileArbiter: Hostile = {
  name: 'an arbiter',
  ids: ['arbiter'],
  getKey: () => at(arbiters, 0),
  onEvidence: openHearings,
  react: misjudge,
}

/** @param waitDays from the evidence to its first hearing */
const appointedIssuer = (name: string, waitDays: number): Hostile => ({
  name,
  ids: ['arbiterIssuer'],
  getKey: () => issuer,
  async onSale(game, key) {
    await appoint(game, key, true)
    game.appointed = key
    await packRegister(game, key)
  },
  async onEvidence(game, key) {
    await pass(game, waitDays * DAY)
    // It goes on with each pack that is signed again.
    for (let days = 0; days < 10; days += 2) {
      await openHearings(game)
      await pass(game, 2 * DAY)
    }
    if (await game.w.credentials.isIssuer(key.address, ARBITRATION)) throw new Error('its panels found nothing false')
  },
  react: misjudge,
})

export const hostileKeys: readonly Hostile[] = [
  {
    name: 'the founder, who accredited the arbiters and paid the bonds',
    ids: ['admin', 'bondPayer'],
    getKey: () => founder,
    async onSale(game, key) {
      const { bonds, operators } = game.w
      await packRegister(game, key)
      await send(game, key, bonds.giveNotice(await bonds.committeeOf(1), at(operators, 0).address))
    },
    async onEvidence(game, key) {
      for (const call of listCoups(game, key)) await attempt(game, key, call)
      await openHearings(game)
      await passUntil(game, (await game.w.bonds.accountOf(1)).endsBy)
      await attempt(game, key, game.w.bonds.close(1))
    },
    react: misjudge,
  },
  appointedIssuer('an issuer of arbiters that the seats added', 0),
  appointedIssuer('such an issuer, who waits until the evidence is overdue', REPORT / DAY + 1),
  {
    name: 'an issuer that the seats removed',
    ids: ['formerIssuer'],
    getKey: () => issuer,
    async onSale(game, key) {
      await appoint(game, key, true)
      await send(game, key, issue(game, keeper))
      await appoint(game, key, false)
      await packRegister(game, key)
    },
    onEvidence: openHearings,
    react: misjudge,
  },
  {
    name: 'an operator',
    ids: ['operator'],
    getKey: w => at(w.operators, 0),
    async onEvidence(game, key) {
      const { bonds } = game.w
      await send(game, key, bonds.holdCommittee(1, WHY))
      await disputeLate(game, key)
      await withdrawBonds(game, key, 1)
    },
    // It signs another value for a true pack, and proves that.
    async onSuccession(game, key) {
      const pack = at(game.packs, 0)
      const report = await signReport(game, { ...pack, value: pack.subject.lie }, [0])
      await attempt(game, key, game.w.bonds.accuseEquivocation(report, await signReport(game, at(game.packs, 1), [0])))
      await attempt(game, key, game.w.bonds.accuseMisstatement(report, pack.claim))
    },
  },
  hostileArbiter,
  hostileSeat,
  {
    name: 'the pool’s manager',
    ids: ['manager'],
    getKey: () => manager,
    async onSale(game, key) {
      await buyOwnCover(game, key, 0)
      await send(game, key, game.w.pools.end(game.w.poolId))
    },
  },
  {
    name: 'a facility’s curator',
    ids: ['curator'],
    getKey: () => curator,
    async onEvidence(game, key) {
      const { facilities, facility, nextFacility, layerId } = game.w
      await send(game, key, facilities.nameNext(facility, nextFacility))
      for (const days of [0, 13, 2]) {
        await pass(game, days * DAY)
        await attempt(game, key, facilities.roll(layerId, follower.address))
      }
    },
  },
  {
    name: 'a sponsor',
    ids: ['sponsor'],
    getKey: () => sponsor,
    async onSale(game, key) {
      const { id } = at(game.w.covers, -1)
      await send(game, key, game.w.pools.fundSubsidy(id, key.address, 1n))
      await buyOwnCover(game, key, -1)
      await send(game, key, game.w.pools.withdrawSubsidy(id, key.address))
    },
  },
  {
    name: 'the sponsor’s seller, who paid for the holders’ covers',
    ids: ['seller', 'holder'],
    getKey: () => seller,
    onSale: (game, key) => buyOwnCover(game, key, -1),
  },
  {
    name: 'a payment provider',
    ids: ['provider'],
    getKey: () => provider,
    onSale: (game, key) => send(game, key, game.w.orders.reportPaid(game.w.order)),
    async onEvidence(game, key) {
      const { orders, order } = game.w
      for (const { answer } of game.packs) await attempt(game, key, orders.answer(order, answer))
    },
  },
  {
    name: 'a stranger who disputes',
    ids: [],
    getKey: () => createPerson('stranger'),
    onSale: (game, key) => buyOwnCover(game, key, 0),
    onEvidence: disputeLate,
    onSuccession: openHearingsAtTheEnd,
  },
]

const NO_CONTRACT_HERE = 'It has no power over the registry, the pools or the operators’ bonds'
const BEFORE_SIGNING = 'It acts on what operators measure, before they sign'

/** The other keys of the table, and why they get no turn. */
export const otherKeys: Partial<Record<KeyId, string>> = {
  inspectorIssuer: BEFORE_SIGNING,
  inspector: BEFORE_SIGNING,
  stationOwner: BEFORE_SIGNING,
  publisher: 'Its power is over its own component, and this season uses none',
  underwriter: 'A new network has no frozen pool',
  officer: 'It can keep a payment waiting without end, as the table says',
  tokenIssuer: 'It is outside Nexus, and can block any contract',
  mailbox: 'It acts only on a second chain',
  otherIssuer: NO_CONTRACT_HERE,
  feedSponsor: NO_CONTRACT_HERE,
  reviewer: NO_CONTRACT_HERE,
  teller: NO_CONTRACT_HERE,
  roundGuard: NO_CONTRACT_HERE,
  attester: NO_CONTRACT_HERE,
  clerk: NO_CONTRACT_HERE,
  council: NO_CONTRACT_HERE,
  resident: NO_CONTRACT_HERE,
  guardian: NO_CONTRACT_HERE,
  member: NO_CONTRACT_HERE,
  party: 'It decides nothing without a panel or the other side',
  trusted: NO_CONTRACT_HERE,
}
