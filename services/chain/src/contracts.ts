import type { Manifest } from './manifest.ts'

/** A contract of the suite. */
interface SuiteContract {
  /** The folder of its source, NAME.sol. */
  folder: string
  /** Its place in the manifest, such as `covers.book`. Contracts that exist more than once have none. */
  at?: string
  /** Of an earlier generation: its ABI and bytecode never change, and its source is only in `frozen/compiler-input.json.br`. */
  frozen?: true
}

/**
 * All contracts that the suite deploys or calls. From this list follow their ABIs and bytecode (`npm run build`), the manifest of a
 * deployment, and the names that commands and web pages know. Add a new contract here, with `at: 'contracts.NAME'`, and to a module in deploy/modules.
 */
export const contracts = {
  AccessManager: { folder: '@openzeppelin/contracts/access/manager', at: 'accessManager' },
  EvidenceRegistry: { folder: 'contracts/evidence', at: 'registry' },
  TermsStore: { folder: 'contracts/capital', at: 'termsStore' },
  PolicyBook: { folder: 'contracts/capital', at: 'policyBook', frozen: true },
  CoverPools: { folder: 'contracts/cover', at: 'contracts.CoverPools' },
  CoverProducts: { folder: 'contracts/cover', at: 'contracts.CoverProducts' },
  Facilities: { folder: 'contracts/cover', at: 'contracts.Facilities' },
  SharedLimits: { folder: 'contracts/cover', at: 'contracts.SharedLimits' },
  CoverStore: { folder: 'contracts/capital/covers', at: 'covers.store', frozen: true },
  CoverBook: { folder: 'contracts/capital/covers', at: 'covers.book', frozen: true },
  NipRegistry: { folder: 'contracts/governance/nip', at: 'registries.nip', frozen: true },
  ComponentRegistry: { folder: 'contracts/registry', at: 'registries.component' },
  CharterRegistry: { folder: 'contracts/governance/charter', at: 'registries.charter', frozen: true },
  RailFactory: { folder: 'contracts/governance/rail', at: 'rails.factory' },
  RailBook: { folder: 'contracts/governance/rail', at: 'rails.book' },
  CompetenceCredentials: { folder: 'contracts/governance/rail', at: 'rails.competence' },
  EvidenceGuard: { folder: 'contracts/governance/rail', at: 'rails.evidenceGuard' },
  EffectsGuard: { folder: 'contracts/governance/rail', at: 'rails.effectsGuard' },
  CommonsFund: { folder: 'contracts/funding/commons', at: 'commons' },
  DistributionFactory: { folder: 'contracts/capital/distribution', at: 'distributions' },
  RoundFactory: { folder: 'contracts/funding/rounds', at: 'funding.factory' },
  MatchPosts: { folder: 'contracts/funding/posted', at: 'funding.posts', frozen: true },
  GrievanceRail: { folder: 'contracts/grievance', at: 'grievance.rail' },
  GrievanceDesk: { folder: 'contracts/grievance', at: 'grievance.desk' },
  GrievanceLedger: { folder: 'contracts/grievance', at: 'grievance.ledger' },
  ArbiterRegister: { folder: 'contracts/grievance', at: 'grievance.register' },
  GrievancePanels: { folder: 'contracts/grievance', at: 'grievance.panels' },
  RespondentBonds: { folder: 'contracts/grievance', at: 'grievance.respondents' },
  GrievanceOrders: { folder: 'contracts/grievance', at: 'grievance.orders' },
  EvidenceHearings: { folder: 'contracts/grievance', at: 'contracts.EvidenceHearings' },
  OperatorBonds: { folder: 'contracts/staking', at: 'operatorBonds', frozen: true },
  FeedFees: { folder: 'contracts/staking', at: 'feedFees' },
  FiatOrders: { folder: 'contracts/payments', at: 'fiatOrders' },
  PayoutRuns: { folder: 'contracts/payments', at: 'payoutRuns' },
  DeviceRegistry: { folder: 'contracts/devices', at: 'devices' },
  DisputeBond: { folder: 'contracts/evidence', at: 'disputeBond' },
  NexusValidationModule: { folder: 'contracts/governance/nvm', at: 'governance.nvm' },
  NexusGuard: { folder: 'contracts/governance/nvm', at: 'governance.nvmGuard' },
  ActionClasses: { folder: 'contracts/governance/nvm', at: 'governance.actionClasses' },
  Constitution: { folder: 'contracts/governance/nvm', at: 'governance.constitution' },
  PolicyCompensation: { folder: 'contracts/staking', at: 'compensation', frozen: true },
  PoolCompensation: { folder: 'contracts/staking', at: 'contracts.PoolCompensation' },
  // one for each rail, pool, round, list or seat; or not called by name
  WindowRegistry: { folder: 'contracts/evidence' },
  PasskeyAccounts: { folder: 'contracts/passkeys' },
  IndexFeed: { folder: 'contracts/evidence' },
  IndexRounds: { folder: 'contracts/evidence' },
  FeedAggregator: { folder: 'contracts/evidence' },
  EvidenceGateway: { folder: 'contracts/evidence' },
  EvidenceOutbox: { folder: 'contracts/evidence' },
  EvidenceMirror: { folder: 'contracts/evidence' },
  RailGovernor: { folder: 'contracts/governance/rail' },
  RailMembership: { folder: 'contracts/governance/rail' },
  RailTimelock: { folder: 'contracts/governance/rail' },
  RailTreasury: { folder: 'contracts/governance/rail' },
  RiskPool: { folder: 'contracts/capital', frozen: true },
  Distribution: { folder: 'contracts/capital/distribution' },
  SeasonPool: { folder: 'contracts/capital/seasons', frozen: true },
  JuniorShares: { folder: 'contracts/capital/seasons', frozen: true },
  IdleCapital: { folder: 'contracts/capital/seasons', frozen: true },
  LostSeats: { folder: 'contracts/governance/nvm' },
  SeatOwner: { folder: 'contracts/governance/nvm' },
  SlhDsaVerifier: { folder: 'contracts/safety' },
  SeatOwnerFactory: { folder: 'contracts/governance/nvm' },
  AttestationGate: { folder: 'contracts/funding/rounds' },
  PassportAttestations: { folder: 'contracts/funding/rounds' },
  QuadraticRound: { folder: 'contracts/funding/rounds' },
  TellerResults: { folder: 'contracts/funding/posted' },
  ResidentRegister: { folder: 'contracts/funding/residents' },
  RoundCredits: { folder: 'contracts/funding/residents' },
  TimedPanels: { folder: 'contracts/grievance' },
  RandomBeacon: { folder: 'contracts/grievance' },
  CoverLosses: { folder: 'contracts/staking', frozen: true },
  EvidenceBonds: { folder: 'contracts/staking' },
  ERC7913P256Verifier: { folder: '@openzeppelin/contracts/utils/cryptography/verifiers' },
  ERC7913RSAVerifier: { folder: '@openzeppelin/contracts/utils/cryptography/verifiers' },
  TestAttestations: { folder: 'test/mocks' },
  TestStablecoin: { folder: 'test/mocks' },
  AuthorizedStablecoin: { folder: 'test/mocks' },
} as const satisfies Record<string, SuiteContract>

export type ContractName = keyof typeof contracts

export type FrozenName = {
  [Name in ContractName]: (typeof contracts)[Name] extends { frozen: true } ? Name : never
}[ContractName]

export const isFrozen = (name: string): name is FrozenName =>
  (contracts as Record<string, SuiteContract>)[name]?.frozen === true

/** The contracts with a place in the manifest. */
export const placed: readonly (readonly [ContractName, string])[] = (
  Object.entries(contracts) as [ContractName, SuiteContract][]
).flatMap(([name, { at }]) => (at === undefined ? [] : [[name, at] as const]))

/** The address at a place such as `covers.book`. */
export const addressAt = (manifest: Manifest, place: string): `0x${string}` | undefined =>
  place.split('.').reduce<unknown>((part, key) => (part as Record<string, unknown> | undefined)?.[key], manifest) as
    | `0x${string}`
    | undefined
