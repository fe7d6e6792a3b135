import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { grievanceDeskAbi } from '@nexus/chain/abi/GrievanceDesk'
import { grievanceLedgerAbi } from '@nexus/chain/abi/GrievanceLedger'
import { grievanceOrdersAbi } from '@nexus/chain/abi/GrievanceOrders'
import { grievancePanelsAbi } from '@nexus/chain/abi/GrievancePanels'
import { grievanceRailAbi } from '@nexus/chain/abi/GrievanceRail'
import { respondentBondsAbi } from '@nexus/chain/abi/RespondentBonds'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { expect } from 'chai'
import type { Command } from 'commander'
import type { Abi } from 'viem'
import { command } from '../../../services/cli/src/grievance/command.ts'

const abis: Record<string, Abi> = {
  GrievanceDesk: grievanceDeskAbi,
  GrievanceRail: grievanceRailAbi,
  GrievancePanels: grievancePanelsAbi,
  GrievanceOrders: grievanceOrdersAbi,
  GrievanceLedger: grievanceLedgerAbi,
  ArbiterRegister: arbiterRegisterAbi,
  RespondentBonds: respondentBondsAbi,
}
/** Functions of OpenZeppelin's AccessManaged. No command calls them. */
const managed = ['authority', 'setAuthority', 'isConsumingScheduledOp']

/** The subcommands of `nexus complaint` that call each external function. A comment says why a function has none. */
const commandsByFunction: Record<string, Record<string, string[]>> = {
  GrievanceDesk: {
    setTerms: ['set-terms'],
    admit: [], // called by `open`
    endWaiver: [], // called when a case closes
    bondFor: ['open'],
    termsOf: ['terms', 'appeal'],
    termsVersion: ['terms'],
    equityField: [], // fixed when the contracts are deployed
    components: [], // fixed when the contracts are deployed
    evidence: [], // fixed when the contracts are deployed
    competence: [], // fixed when the contracts are deployed
    rails: [], // fixed when the contracts are deployed
  },
  GrievanceRail: {
    open: ['open'],
    takeOver: ['take-over'],
    withdraw: ['withdraw'],
    answer: ['answer'],
    citeEvidence: ['cite'],
    commitEvidence: ['cite'],
    strikeEvidence: ['strike'],
    settle: ['settle'],
    appeal: ['appeal'],
    advance: ['advance'],
    grievanceOf: ['list', 'show'],
    statisticsOf: ['stats'],
    reserveSpentIn: [], // limits what the reserve pays when a case closes
    RESERVE_PERIOD_SECONDS: [], // a constant
    startAfter: [], // part of deploying a successor
    caseCount: [], // cases are numbered from 1
    settlementDigest: [], // `sign-settlement` computes the digest itself
    suite: [], // fixed when the contracts are deployed
    eip712Domain: [], // `sign-settlement` uses these values
  },
  GrievancePanels: {
    recuse: ['recuse'],
    commit: ['commit'],
    reveal: ['reveal'],
    draw: [], // called by `advance`
    seatsOf: ['show'],
    panelOf: [], // `show` has the deadline of the panel
    areCommitsOver: [], // `reveal` reports it
    isOver: ['list', 'show'],
    unanimousAwardOf: [], // `advance` applies it
    resultOf: [], // `show` has the ruling
    drawBlockAt: ['list', 'show'],
    isTimed: [], // fixed when the contracts are deployed: panels are drawn by time or by block
    seedOf: [], // computed from [its definition](../standards/grievance.md)
    commitmentOf: [], // the history in `show` has the commitments
    commitmentFor: [], // `commit` computes it
    register: [], // fixed when the contracts are deployed
  },
  GrievanceOrders: {
    award: ['award', 'collect'],
    proceed: ['proceed'],
    proveCorrection: ['prove-correction'],
    apologise: ['apologise'],
    miss: ['miss'],
    issue: [], // called when a case closes
    ordersOf: ['show'],
    untilOf: ['show'],
    commons: [], // fixed when the contracts are deployed
    asset: [], // fixed when the contracts are deployed
    components: [], // fixed when the contracts are deployed
    evidence: [], // fixed when the contracts are deployed
  },
  GrievanceLedger: {
    withdraw: ['collect'],
    forward: ['forward'],
    giveToReserve: ['give'],
    collect: [], // called when a bond is paid
    move: [], // called when a case or a bond changes
    balanceOf: ['bonds show', 'collect'],
    accountOf: ['bonds show', 'collect'],
    reserve: [], // id of the account that pays the arbiters
    heldAssets: [], // sum of all accounts, for audits
    asset: ['open', 'bonds show'],
    commons: [], // fixed when the contracts are deployed
  },
  ArbiterRegister: {
    join: ['arbiters join'],
    list: ['arbiters enlist'],
    resign: ['arbiters resign'],
    release: ['arbiters release'],
    declareConflict: ['arbiters conflict'],
    setBond: ['arbiters set-bond'],
    topUp: ['arbiters top-up'],
    penalise: [], // called when a case closes
    penaliseAbsence: [], // called when a case closes
    absenceSeconds: ['arbiters top-up'],
    arbiterOf: ['arbiters list'],
    bondAssets: ['arbiters join', 'terms'],
    countAt: [], // used to draw a panel
    arbiterAt: [], // used to draw a panel
    isFreeAt: [], // used to draw a panel
    accountTopic: [], // `arbiters conflict` computes it
    railTopic: [], // `arbiters conflict` accepts this value
    field: [], // fixed when the contracts are deployed
    ledger: [], // fixed when the contracts are deployed
    competence: [], // fixed when the contracts are deployed
  },
  RespondentBonds: {
    bondFor: ['bonds post'],
    commit: ['bonds commit'],
    committedUntil: ['bonds show'],
    giveNotice: ['bonds announce'],
    takeNoticeBack: ['bonds keep'],
    release: ['bonds release'],
    reserve: [], // called by `open`
    conclude: [], // called when a case closes
    slash: [], // called when a case closes
    bondOf: ['bonds show'],
    reservedAssets: ['bonds show'],
    releasableAt: ['bonds show'],
    noticedAssets: ['bonds show'],
    setAsideAt: ['bonds show'],
    ledger: [], // fixed when the contracts are deployed
  },
}

const leaves = (parent: Command, before = ''): string[] =>
  parent.commands.flatMap(one =>
    one.commands.length > 0 ? leaves(one, `${before}${one.name()} `) : [`${before}${one.name()}`],
  )

describe('the commands for grievances', () => {
  it('account for every external function of every contract', () => {
    expect(Object.keys(commandsByFunction)).to.deep.equal(Object.keys(abis))
    for (const [contract, abi] of Object.entries(abis)) {
      const functions = abi.flatMap(item => (item.type === 'function' ? [item.name] : []))
      const said = Object.keys(commandsByFunction[contract] ?? {})
      expect(said, contract).to.have.members(functions.filter(name => !managed.includes(name)))
      for (const name of managed) expect(functions, contract).to.include(name)
    }
  })

  it('exist, and each calls a function', () => {
    const named = Object.values(commandsByFunction).flatMap(functions => Object.values(functions).flat())
    const known = leaves(command())
    expect(known).to.include.members(named)
    // signed beside the chain: it calls nothing
    expect(known.filter(one => !named.includes(one))).to.deep.equal(['sign-settlement'])
  })

  it('cover every write, except those that only another contract or a deployment calls', () => {
    const amongThemselves = new Set(
      (roles as readonly Role[])
        .filter(({ heldBy }) => heldBy !== undefined && heldBy in abis)
        .flatMap(({ functions }) =>
          Object.entries(functions).flatMap(([contract, signatures]) =>
            signatures.map(signature => `${contract}.${signature.slice(0, signature.indexOf('('))}`),
          ),
        ),
    )
    for (const [contract, abi] of Object.entries(abis))
      for (const item of abi) {
        if (item.type !== 'function' || managed.includes(item.name)) continue
        if (item.stateMutability === 'view' || item.stateMutability === 'pure') continue
        const id = `${contract}.${item.name}`
        const commands = commandsByFunction[contract]?.[item.name] ?? []
        expect(commands.length > 0, id).to.equal(!amongThemselves.has(id) && id !== 'GrievanceRail.startAfter')
      }
  })
})
