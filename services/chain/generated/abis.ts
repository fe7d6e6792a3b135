// Written by scripts/build.ts.
import { accessManagerAbi } from './abi/AccessManager.ts'
import { actionClassesAbi } from './abi/ActionClasses.ts'
import { arbiterRegisterAbi } from './abi/ArbiterRegister.ts'
import { attestationGateAbi } from './abi/AttestationGate.ts'
import { authorizedStablecoinAbi } from './abi/AuthorizedStablecoin.ts'
import { charterRegistryAbi } from './abi/CharterRegistry.ts'
import { commonsFundAbi } from './abi/CommonsFund.ts'
import { competenceCredentialsAbi } from './abi/CompetenceCredentials.ts'
import { componentRegistryAbi } from './abi/ComponentRegistry.ts'
import { constitutionAbi } from './abi/Constitution.ts'
import { coverBookAbi } from './abi/CoverBook.ts'
import { coverLossesAbi } from './abi/CoverLosses.ts'
import { coverPoolsAbi } from './abi/CoverPools.ts'
import { coverProductsAbi } from './abi/CoverProducts.ts'
import { coverStoreAbi } from './abi/CoverStore.ts'
import { deviceRegistryAbi } from './abi/DeviceRegistry.ts'
import { disputeBondAbi } from './abi/DisputeBond.ts'
import { distributionAbi } from './abi/Distribution.ts'
import { distributionFactoryAbi } from './abi/DistributionFactory.ts'
import { eRC7913P256VerifierAbi } from './abi/ERC7913P256Verifier.ts'
import { eRC7913RSAVerifierAbi } from './abi/ERC7913RSAVerifier.ts'
import { effectsGuardAbi } from './abi/EffectsGuard.ts'
import { evidenceBondsAbi } from './abi/EvidenceBonds.ts'
import { evidenceGatewayAbi } from './abi/EvidenceGateway.ts'
import { evidenceGuardAbi } from './abi/EvidenceGuard.ts'
import { evidenceHearingsAbi } from './abi/EvidenceHearings.ts'
import { evidenceMirrorAbi } from './abi/EvidenceMirror.ts'
import { evidenceOutboxAbi } from './abi/EvidenceOutbox.ts'
import { evidenceRegistryAbi } from './abi/EvidenceRegistry.ts'
import { facilitiesAbi } from './abi/Facilities.ts'
import { feedAggregatorAbi } from './abi/FeedAggregator.ts'
import { feedFeesAbi } from './abi/FeedFees.ts'
import { fiatOrdersAbi } from './abi/FiatOrders.ts'
import { grievanceDeskAbi } from './abi/GrievanceDesk.ts'
import { grievanceLedgerAbi } from './abi/GrievanceLedger.ts'
import { grievanceOrdersAbi } from './abi/GrievanceOrders.ts'
import { grievancePanelsAbi } from './abi/GrievancePanels.ts'
import { grievanceRailAbi } from './abi/GrievanceRail.ts'
import { idleCapitalAbi } from './abi/IdleCapital.ts'
import { indexFeedAbi } from './abi/IndexFeed.ts'
import { indexRoundsAbi } from './abi/IndexRounds.ts'
import { juniorSharesAbi } from './abi/JuniorShares.ts'
import { lostSeatsAbi } from './abi/LostSeats.ts'
import { matchPostsAbi } from './abi/MatchPosts.ts'
import { nexusGuardAbi } from './abi/NexusGuard.ts'
import { nexusValidationModuleAbi } from './abi/NexusValidationModule.ts'
import { nipRegistryAbi } from './abi/NipRegistry.ts'
import { operatorBondsAbi } from './abi/OperatorBonds.ts'
import { passkeyAccountsAbi } from './abi/PasskeyAccounts.ts'
import { passportAttestationsAbi } from './abi/PassportAttestations.ts'
import { payoutRunsAbi } from './abi/PayoutRuns.ts'
import { policyBookAbi } from './abi/PolicyBook.ts'
import { policyCompensationAbi } from './abi/PolicyCompensation.ts'
import { poolCompensationAbi } from './abi/PoolCompensation.ts'
import { quadraticRoundAbi } from './abi/QuadraticRound.ts'
import { railBookAbi } from './abi/RailBook.ts'
import { railFactoryAbi } from './abi/RailFactory.ts'
import { railGovernorAbi } from './abi/RailGovernor.ts'
import { railMembershipAbi } from './abi/RailMembership.ts'
import { railTimelockAbi } from './abi/RailTimelock.ts'
import { railTreasuryAbi } from './abi/RailTreasury.ts'
import { randomBeaconAbi } from './abi/RandomBeacon.ts'
import { residentRegisterAbi } from './abi/ResidentRegister.ts'
import { respondentBondsAbi } from './abi/RespondentBonds.ts'
import { riskPoolAbi } from './abi/RiskPool.ts'
import { roundCreditsAbi } from './abi/RoundCredits.ts'
import { roundFactoryAbi } from './abi/RoundFactory.ts'
import { seasonPoolAbi } from './abi/SeasonPool.ts'
import { seatOwnerAbi } from './abi/SeatOwner.ts'
import { seatOwnerFactoryAbi } from './abi/SeatOwnerFactory.ts'
import { sharedLimitsAbi } from './abi/SharedLimits.ts'
import { slhDsaVerifierAbi } from './abi/SlhDsaVerifier.ts'
import { tellerResultsAbi } from './abi/TellerResults.ts'
import { termsStoreAbi } from './abi/TermsStore.ts'
import { testAttestationsAbi } from './abi/TestAttestations.ts'
import { testStablecoinAbi } from './abi/TestStablecoin.ts'
import { timedPanelsAbi } from './abi/TimedPanels.ts'
import { windowRegistryAbi } from './abi/WindowRegistry.ts'

export const abis = {
  AccessManager: accessManagerAbi,
  ActionClasses: actionClassesAbi,
  ArbiterRegister: arbiterRegisterAbi,
  AttestationGate: attestationGateAbi,
  AuthorizedStablecoin: authorizedStablecoinAbi,
  CharterRegistry: charterRegistryAbi,
  CommonsFund: commonsFundAbi,
  CompetenceCredentials: competenceCredentialsAbi,
  ComponentRegistry: componentRegistryAbi,
  Constitution: constitutionAbi,
  CoverBook: coverBookAbi,
  CoverLosses: coverLossesAbi,
  CoverPools: coverPoolsAbi,
  CoverProducts: coverProductsAbi,
  CoverStore: coverStoreAbi,
  DeviceRegistry: deviceRegistryAbi,
  DisputeBond: disputeBondAbi,
  Distribution: distributionAbi,
  DistributionFactory: distributionFactoryAbi,
  ERC7913P256Verifier: eRC7913P256VerifierAbi,
  ERC7913RSAVerifier: eRC7913RSAVerifierAbi,
  EffectsGuard: effectsGuardAbi,
  EvidenceBonds: evidenceBondsAbi,
  EvidenceGateway: evidenceGatewayAbi,
  EvidenceGuard: evidenceGuardAbi,
  EvidenceHearings: evidenceHearingsAbi,
  EvidenceMirror: evidenceMirrorAbi,
  EvidenceOutbox: evidenceOutboxAbi,
  EvidenceRegistry: evidenceRegistryAbi,
  Facilities: facilitiesAbi,
  FeedAggregator: feedAggregatorAbi,
  FeedFees: feedFeesAbi,
  FiatOrders: fiatOrdersAbi,
  GrievanceDesk: grievanceDeskAbi,
  GrievanceLedger: grievanceLedgerAbi,
  GrievanceOrders: grievanceOrdersAbi,
  GrievancePanels: grievancePanelsAbi,
  GrievanceRail: grievanceRailAbi,
  IdleCapital: idleCapitalAbi,
  IndexFeed: indexFeedAbi,
  IndexRounds: indexRoundsAbi,
  JuniorShares: juniorSharesAbi,
  LostSeats: lostSeatsAbi,
  MatchPosts: matchPostsAbi,
  NexusGuard: nexusGuardAbi,
  NexusValidationModule: nexusValidationModuleAbi,
  NipRegistry: nipRegistryAbi,
  OperatorBonds: operatorBondsAbi,
  PasskeyAccounts: passkeyAccountsAbi,
  PassportAttestations: passportAttestationsAbi,
  PayoutRuns: payoutRunsAbi,
  PolicyBook: policyBookAbi,
  PolicyCompensation: policyCompensationAbi,
  PoolCompensation: poolCompensationAbi,
  QuadraticRound: quadraticRoundAbi,
  RailBook: railBookAbi,
  RailFactory: railFactoryAbi,
  RailGovernor: railGovernorAbi,
  RailMembership: railMembershipAbi,
  RailTimelock: railTimelockAbi,
  RailTreasury: railTreasuryAbi,
  RandomBeacon: randomBeaconAbi,
  ResidentRegister: residentRegisterAbi,
  RespondentBonds: respondentBondsAbi,
  RiskPool: riskPoolAbi,
  RoundCredits: roundCreditsAbi,
  RoundFactory: roundFactoryAbi,
  SeasonPool: seasonPoolAbi,
  SeatOwner: seatOwnerAbi,
  SeatOwnerFactory: seatOwnerFactoryAbi,
  SharedLimits: sharedLimitsAbi,
  SlhDsaVerifier: slhDsaVerifierAbi,
  TellerResults: tellerResultsAbi,
  TermsStore: termsStoreAbi,
  TestAttestations: testAttestationsAbi,
  TestStablecoin: testStablecoinAbi,
  TimedPanels: timedPanelsAbi,
  WindowRegistry: windowRegistryAbi,
} as const
