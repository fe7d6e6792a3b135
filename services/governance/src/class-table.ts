import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { type Address, encodeFunctionData, getAddress, type Hex, size, slice } from 'viem'
import { toFunctionSelector } from 'viem/utils'
import type { Call } from './call.ts'
import type { Named } from './contracts.ts'
import {
  ADMIT,
  AMEND,
  DRAW,
  GRANT,
  OPEN_RAIL,
  OPEN_RAIL_WITH_BUDGET,
  OPEN_ROUND,
  PLEDGE,
  REMOVE_UNDERWRITER,
  SET_TEMPLATE_LIMITS,
  SET_TERMS,
  SET_UNDERWRITER,
  STREAM,
} from './powers/signatures.ts'

export type { Call }

/** As in ActionClass: the least is the highest. A ruling stays one only by itself; with anything else it is a ratification. */
export const classNames = ['constitutional', 'ratification', 'ordinary', 'emergency', 'ruling'] as const
export type ClassName = (typeof classNames)[number]

/** As in TargetKind. */
export const kindNames = ['plain', 'multiSend', 'timelock', 'accessManager', 'protected'] as const
export type KindName = (typeof kindNames)[number]

export interface ClassEntry {
  /** Name of the contract in `services/chain`. */
  contract: string
  /** How calls to it are read; Plain, by the selector alone, when nothing is said. */
  kind?: KindName
  /** Signatures by class. What is on no list is constitutional, too; one on that list is so on purpose. */
  functions?: Partial<Record<ClassName, readonly string[]>>
}

const PAUSE = 'pause(uint40)'
const EXTEND_PAUSE = 'extendPause(uint40,bytes32)'
const END_SALES = 'endSales()'

/**
 * The class of each power of the suite. Three seats act before anybody can answer, so ordinary decisions only stop, dispute or
 * take back; what moves capital or the standing of a component waits for a time in which it can be vetoed. `grantRole` and its like
 * are on no list, since one entry speaks for all roles. What everybody may call is listed where decisions bring it along, so that it
 * does not lift them: `enforceTerms` only carries out what a standing says.
 */
export const classTable: readonly ClassEntry[] = [
  { contract: 'AccessManager', kind: 'accessManager' },
  {
    contract: 'EvidenceRegistry',
    functions: {
      emergency: [PAUSE],
      ordinary: [
        'dispute(bytes32,bytes32)',
        'disputeBriefly(bytes32,bytes32)',
        'holdDispute(bytes32,bytes32)',
        'extendDispute(bytes32,bytes32)',
      ],
      // a lie must not stand because two seats veto, or because the vote takes time; the registry allows it once for each window
      ruling: ['voidDisputed(bytes32,bytes32)'],
      ratification: [
        // three seats that pause must not be the same that make it last
        EXTEND_PAUSE,
        'rule(bytes32,bool,bytes32)',
        'announceConfiguration(address[],bytes32[],uint8,uint40)',
      ],
      // contracts act by them; whoever takes that from one takes a role
      constitutional: [
        'capFeed(bytes32,uint8)',
        'setClosed(uint32,bool)',
        'voidMisstated(bytes32,bytes32,bytes32)',
        'markFalse(bytes32)',
        'voidAndHold(bytes32,address,bytes32)',
        'discredit(uint32)',
        'holdCommittee(uint32,address)',
        'liftHold(uint32,address)',
      ],
    },
  },
  {
    // it holds the registry's role for rulings, and lets the institutions void one report for each window
    contract: 'EvidenceHearings',
    functions: {
      ordinary: ['extendDispute(bytes32,bytes32)'],
      // two seats must not be able to veto the rescue of honest operators' bonds
      ruling: ['voidDisputed(bytes32,bytes32)', 'overrule(bytes32,bytes32)', 'overruleAll(uint32,bytes32)'],
      ratification: ['rule(bytes32,bool,bytes32)'],
    },
  },
  {
    contract: 'TermsStore',
    functions: { ordinary: ['enforceTerms(bytes32)'], constitutional: ['withdrawTemplate(bytes32,bytes32,bool)'] },
  },
  // the brake of CoverPools
  { contract: 'CoverProducts', functions: { emergency: [PAUSE], ratification: [EXTEND_PAUSE, END_SALES] } },
  { contract: 'Facilities', functions: { emergency: [PAUSE], ratification: [EXTEND_PAUSE, END_SALES] } },
  {
    contract: 'PolicyBook',
    functions: { emergency: [PAUSE], ratification: [EXTEND_PAUSE, 'listPool(address)'] },
  },
  {
    contract: 'CoverBook',
    functions: { emergency: [PAUSE], ratification: [EXTEND_PAUSE, 'listPool(address)'] },
  },
  {
    contract: 'OperatorBonds',
    functions: {
      ratification: [
        'announce(address[],bytes32[],uint8,uint256,uint40)',
        'declareCulpable(bytes32,bytes32)',
        'dismissHold(uint32,address,bool,bytes32)',
      ],
      constitutional: [
        'declareFalse(bytes32,bytes32)',
        'keepForHearing(uint32,bool)',
        'applyFinding(bytes32,bytes32)',
        'liftFindingHold(uint32)',
      ],
    },
  },
  { contract: 'PoolCompensation', functions: { ratification: ['listPool(uint256)'] } },
  { contract: 'RiskPool', functions: { ordinary: [REMOVE_UNDERWRITER], ratification: [SET_UNDERWRITER] } },
  {
    contract: 'SeasonPool',
    functions: {
      ordinary: [REMOVE_UNDERWRITER],
      ratification: [SET_UNDERWRITER, 'setUnderwriterLimit(address,uint96)', SET_TEMPLATE_LIMITS],
    },
  },
  {
    contract: 'IdleCapital',
    functions: { ordinary: ['takeBack()'], ratification: ['setVault(address)', 'lend(uint256)'] },
  },
  {
    contract: 'ComponentRegistry',
    functions: {
      ordinary: ['openCase(bytes32,bytes32)', 'suspendUrgently(bytes32,bytes32)'],
      ratification: [
        'certify(bytes32,uint8,uint8,uint40,bytes32)',
        'suspend(bytes32,bytes32)',
        'confirm(bytes32,bytes32)',
        'dismiss(bytes32,bytes32)',
        'delist(bytes32,bytes32)',
        // A stop turns payouts into refunds, as `rule` does when it voids a pack for good.
        'stopFeeds(bytes32[],bytes32)',
        'resumeFeeds(bytes32[],bytes32)',
      ],
    },
  },
  {
    contract: 'NipRegistry',
    functions: {
      ordinary: ['grantEditor(address,uint40,bytes32)', 'endEditor(address,bytes32)'],
      ratification: [
        'recordOutcome(uint256,bytes32,bool,bytes32)',
        'grantMaintainer(bytes32,address,uint40,bytes32)',
        'endMaintainer(bytes32,address,bytes32)',
      ],
    },
  },
  {
    contract: 'CharterRegistry',
    functions: {
      // what is promised, and not what happens: the words of a specification. What they name is changed by its own class
      ratification: ['open(string,address)', 'changeKeeper(bytes32,address,bytes32)', AMEND],
    },
  },
  { contract: 'RailFactory', functions: { ratification: [OPEN_RAIL, OPEN_RAIL_WITH_BUDGET] } },
  {
    contract: 'RailBook',
    functions: {
      ordinary: ['withdrawConsent(address,bytes32,bytes32)'],
      ratification: ['consent(address,bytes32,bytes32)'],
    },
  },
  {
    contract: 'CompetenceCredentials',
    functions: {
      ratification: [
        'setIssuer(address,bytes32,bool)',
        'revokeFor(uint256,bytes32)',
        // the Safe as an issuer: no more than it can let another account do
        'issue(address,bytes32,uint8,uint40,bytes32)',
      ],
    },
  },
  {
    contract: 'RoundFactory',
    functions: {
      ordinary: ['holdPayouts(address,uint32,uint40,bytes32)'],
      ratification: ['endHold(address,uint32,bytes32)', OPEN_ROUND, 'cancelRound(address,bytes32)'],
    },
  },
  {
    contract: 'CommonsFund',
    functions: {
      constitutional: ['awardCompensation(address,address,uint256,bytes32)'],
      ratification: [GRANT, STREAM, PLEDGE, 'announce(address,uint8,uint104,bytes32)', 'revoke(bytes32,bytes32)'],
    },
  },
  // what a case does to the contracts around it is no decision of anybody's
  {
    contract: 'GrievanceDesk',
    functions: {
      constitutional: [ADMIT, 'endWaiver(address)'],
      ratification: [SET_TERMS],
    },
  },
  {
    contract: 'ArbiterRegister',
    functions: {
      constitutional: ['penalise(address,uint256,bytes32)', 'penaliseAbsence(address,uint40,uint256,bytes32)'],
      ratification: ['setBond(uint96)'],
    },
  },
  { contract: 'GrievancePanels', functions: { constitutional: [DRAW] } },
  {
    contract: 'GrievanceOrders',
    functions: { constitutional: ['issue(uint256,address,address,bytes32,uint96,uint8)'] },
  },
  {
    contract: 'RespondentBonds',
    functions: {
      constitutional: [
        'slash(address,bytes32,uint256)',
        'reserve(address,uint256)',
        'conclude(address,uint256,uint40,bytes32,uint256)',
      ],
    },
  },
  {
    contract: 'GrievanceLedger',
    functions: { constitutional: ['collect(bytes32,address,uint256)', 'move(bytes32,bytes32,uint256)'] },
  },
]

const selectorOf = (signature: string): Hex => toFunctionSelector(`function ${signature}`)

/** The highest that any of the calls needs by the table as it is written, before a chain has one. What is nested is not read. */
export function classByTable(calls: readonly Call[], contracts: readonly Named[], entries = classTable): ClassName {
  const classOf = ({ to, value, data }: Call): ClassName => {
    const name = contracts.find(({ address }) => address === getAddress(to))?.name.split(':')[0]
    const entry = entries.find(({ contract, kind = 'plain' }) => contract === name && kind === 'plain')
    if (size(data) === 0) return 'ratification' // only money
    if (!entry || size(data) < 4) return 'constitutional'
    const listed = classNames.find(one => listedIn(entry, one).some(s => selectorOf(s) === slice(data, 0, 4)))
    return value > 0n && listed && listed !== 'constitutional' ? 'ratification' : (listed ?? 'constitutional')
  }
  const classes = new Set(calls.map(classOf))
  if (classes.has('ruling') && classes.size > 1) classes.add('ratification')
  return classNames.find(one => classes.has(one)) ?? 'constitutional'
}

const listedIn = ({ functions = {} }: ClassEntry, name: ClassName): readonly string[] => functions[name] ?? []

/** The class of a function by the table, which says of each power what it is; null where it says nothing. */
export const listedClass = (contract: string, signature: string, entries = classTable): ClassName | null => {
  const entry = entries.find(one => one.contract === contract)
  return classNames.find(name => entry && listedIn(entry, name).includes(signature)) ?? null
}

/** Addresses by the contract's name; several where there are several of one kind, such as pools. */
export type Deployed = Readonly<Record<string, Address | readonly Address[]>>

/**
 * The calls, of the Safe, that write the table for what is deployed.
 * @param table address of ActionClasses
 */
export function classTableCalls(table: Address, deployed: Deployed, entries = classTable): Call[] {
  const call = (data: Hex): Call => ({ to: table, value: 0n, data })
  return entries.flatMap(({ contract, kind, functions = {} }) =>
    [deployed[contract] ?? []].flat().flatMap(target => [
      ...(kind ? [call(setTarget(target, kind))] : []),
      ...Object.entries(functions)
        .filter(([name]) => name !== 'constitutional') // as it is without an entry
        .map(([name, signatures]) => call(setClasses(target, signatures, name as ClassName))),
    ]),
  )
}

const setTarget = (target: Address, kind: KindName): Hex =>
  encodeFunctionData({ abi: actionClassesAbi, functionName: 'setTarget', args: [target, kindNames.indexOf(kind)] })

const setClasses = (target: Address, signatures: readonly string[], className: ClassName): Hex =>
  encodeFunctionData({
    abi: actionClassesAbi,
    functionName: 'setClasses',
    args: [target, signatures.map(selectorOf), classNames.indexOf(className)],
  })

/** Says how calls to a target are read, in a call of the Safe. */
export const targetCall = (table: Address, target: Address, kind: KindName): Call => ({
  to: table,
  value: 0n,
  data: setTarget(target, kind),
})
