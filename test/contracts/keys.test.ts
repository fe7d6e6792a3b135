import { contractDoors, type Key, keys, listFunctions } from '@nexus/governance/powers/keys'
import { type Role, roles } from '@nexus/governance/powers/roles'
import { expect } from 'chai'
import callerChecks from '../generated/caller-checks.json' with { type: 'json' }

/** Anyone can call these. The caller only pays, becomes the owner of what it makes, or changes its own record. */
const openToAll = listFunctions({
  functions: {
    CoverPools: 'compensate deposit multicall open openPool openWithin permit refund setApprovalForAll',
    Facilities: 'deposit roll setOrder',
    SharedLimits: 'join',
    ComponentRegistry: 'propose proposeTemplate',
    CommonsFund: 'deposit',
    DistributionFactory: 'open',
    Distribution: 'collect sendRest',
    GrievanceRail: 'appeal open',
    GrievanceLedger: 'giveToReserve',
    RespondentBonds: 'bondFor commit giveNotice takeNoticeBack',
    EvidenceHearings: 'open openUndisputed',
    FeedFees: 'fund open pay payForCover',
    FiatOrders: 'collect deposit multicall withdraw',
    PayoutRuns: 'collect deposit multicall releaseSurplus withdraw',
    DeviceRegistry: 'announceSite',
    DisputeBond: 'dispute hold',
    PoolCompensation: 'compensate refund',
    EvidenceGateway: 'subscribe unsubscribe',
    EvidenceOutbox: 'resend send',
    RailGovernor: 'execute queue',
    QuadraticRound: 'applyAsProject fundPool',
    EvidenceBonds: 'accuseCulpable accuseEquivocation accuseMisstatement post',
  },
})

/** These stand in the place of another contract, and the tables use its name. */
const PLACES: Record<string, string> = {
  WindowRegistry: 'EvidenceRegistry',
  TimedPanels: 'GrievancePanels',
  OperatorBonds: 'EvidenceBonds',
}
const placed = (title: string) => title.replace(/^\w+/, name => PLACES[name] ?? name)

describe('the table of keys', () => {
  const named = [...Object.values<Key>(keys), ...contractDoors].flatMap(listFunctions)
  const asking = Object.entries(callerChecks).flatMap(([contract, names]) =>
    names.map(name => placed(`${contract}.${name}`)),
  )

  it('names the key of every function that looks at its caller or checks a signature', () => {
    const ofRoles = (roles as readonly Role[])
      .flatMap(({ functions }) => Object.entries(functions))
      .flatMap(([contract, titles]) => titles.map(title => placed(`${contract}.${title.split('(')[0]}`)))
    const known = new Set([...named, ...ofRoles, ...openToAll])
    // Only the AccessManager can call `setAuthority`, for its ADMIN.
    const unnamed = asking.filter(title => !known.has(title) && !title.endsWith('.setAuthority'))
    expect(unnamed, 'add each to keys.ts or roles.ts, or to `openToAll` here; then run `npm run powers`').to.deep.equal(
      [],
    )
  })

  it('names no function that is gone, or that nobody is turned away from', () => {
    expect([...named, ...openToAll].filter(title => !asking.includes(title))).to.deep.equal([])
  })
})
