specVersion: 1.3.0
description: Evidence, covers, payouts and rounds of Nexus, and who decides about them
schema:
  file: schema.graphql
dataSources:
  - kind: ethereum/contract
    name: EvidenceRegistry
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: EvidenceRegistry
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: EvidenceRegistry/EvidenceRegistry.wasm
      entities:
        - Aep
        - Dispute
        - Feed
        - Operator
        - OperatorConfiguration
        - Pause
        - Protocol
      abis:
        - name: EvidenceRegistry
          file: EvidenceRegistry/EvidenceRegistry.json
      eventHandlers:
        - event: ConfigurationAnnounced(indexed uint32,uint40,uint8,address,address[],bytes32[])
          handler: handleConfigurationAnnounced
        - event: FeedOpened(indexed bytes32,uint24)
          handler: handleFeedOpened
        - event: FeedCapped(indexed bytes32,uint8)
          handler: handleFeedCapped
        - event: AepAnchored(indexed bytes32,indexed bytes32,bytes32,bytes32,uint40)
          handler: handleAepAnchored
        - event: AepDisputed(indexed bytes32,indexed address,bytes32,uint40)
          handler: handleAepDisputed
        - event: DisputeExtended(indexed bytes32,indexed address,bytes32,uint40)
          handler: handleDisputeExtended
        - event: AepUpheld(indexed bytes32,indexed address,bytes32)
          handler: handleAepUpheld
        - event: AepStillHeld(indexed bytes32,uint40)
          handler: handleAepStillHeld
        - event: AepVoided(indexed bytes32,indexed address,bytes32)
          handler: handleAepVoided
        - event: WindowHeld(indexed bytes32,indexed uint40,indexed uint40,uint32,uint40,uint40)
          handler: handleWindowHeld
        - event: CommitteeHeld(indexed uint32,indexed address,uint40,uint40)
          handler: handleCommitteeHeld
        - event: CommitteeDiscredited(indexed uint32)
          handler: handleCommitteeDiscredited
        - event: Paused(indexed address,uint40)
          handler: handlePaused
        - event: PauseExtended(indexed address,uint40,indexed bytes32)
          handler: handlePauseExtended
        - event: Stopped(uint40)
          handler: handleStopped
        - event: ConfigurationClosed(indexed uint32,bool)
          handler: handleConfigurationClosed
  - kind: ethereum/contract
    name: TermsStore
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: TermsStore
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: TermsStore/TermsStore.wasm
      entities:
        - Asset
        - Feed
        - Formula
        - Knot
        - Protocol
        - Template
        - Terms
        - TermsWithdrawal
      abis:
        - name: TermsStore
          file: TermsStore/TermsStore.json
        - name: ERC20Metadata
          file: TermsStore/ERC20Metadata.json
      eventHandlers:
        - event: FeedPublished(indexed bytes32,bytes)
          handler: handleFeedPublished
        - event: FormulaPublished(indexed bytes32,uint256,uint256[])
          handler: handleFormulaPublished
        - event: TermsPublished(indexed bytes32,indexed uint24,bytes)
          handler: handleTermsPublished
        - event: TemplateWithdrawn(indexed bytes32,indexed bytes32,bool)
          handler: handleTemplateWithdrawn
        - event: TermsWithdrawn(indexed bytes32,bool)
          handler: handleTermsWithdrawn
  - kind: ethereum/contract
    name: CoverProducts
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: CoverProducts
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: CoverProducts/CoverProducts.wasm
      entities:
        - BasketPart
        - CoverBasket
        - CoverProduct
        - Document
        - DocumentTitle
        - Feed
        - Protocol
      abis:
        - name: CoverProducts
          file: CoverProducts/CoverProducts.json
      eventHandlers:
        - event: ProductPublished(indexed bytes32,indexed bytes32,bytes)
          handler: handleProductPublished
        - event: BasketPublished(indexed bytes32,bytes)
          handler: handleBasketPublished
        - event: DocumentPublished(indexed bytes32,bytes)
          handler: handleDocumentPublished
  - kind: ethereum/contract
    name: CoverPools
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: CoverPools
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: CoverPools/CoverPools.wasm
      entities:
        - Asset
        - BasketPart
        - CoverCancellation
        - CoverPool
        - CoverPurchase
        - CoverReading
        - OfferSubsidy
        - PoolDeposit
        - PoolHolding
        - PoolOffer
        - PoolPayment
        - PremiumShare
      abis:
        - name: CoverPools
          file: CoverPools/CoverPools.json
        - name: ERC20Metadata
          file: CoverPools/ERC20Metadata.json
      eventHandlers:
        - event: PoolOpened(indexed uint256,indexed address,indexed address,bytes)
          handler: handlePoolOpened
        - event: PoolEnded(indexed uint256,uint40)
          handler: handlePoolEnded
        - event: PoolAccepted(indexed uint256,indexed address)
          handler: handlePoolAccepted
        - event: PremiumShared(indexed uint256,uint256)
          handler: handlePremiumShared
        - event: PremiumRefunded(indexed uint256,uint64,uint256,uint256)
          handler: handlePremiumRefunded
        - event: SubsidyFunded(indexed uint256,indexed address,uint256)
          handler: handleSubsidyFunded
        - event: SubsidySpent(indexed uint256,uint256)
          handler: handleSubsidySpent
        - event: SubsidyCancelled(indexed uint256,uint256,uint256)
          handler: handleSubsidyCancelled
        - event: SubsidyWithdrawn(indexed uint256,indexed address,uint256)
          handler: handleSubsidyWithdrawn
        - event: CoverBought(indexed uint256,indexed address,indexed address,uint256,uint256)
          handler: handleCoverBought
        - event: CoverCancelled(indexed uint256,indexed address,uint256,uint256)
          handler: handleCoverCancelled
        - event: ReadingCounted(indexed uint256,indexed bytes32,int64,uint64)
          handler: handleReadingCounted
        - event: ProductReplaced(indexed uint256,indexed bytes32)
          handler: handleProductReplaced
        - event: CoverClosed(indexed uint256,uint8,uint256,uint256)
          handler: handleCoverClosed
        - event: CoverCompensated(indexed uint256,indexed address,uint256)
          handler: handleCoverCompensated
        - event: PoolRefunded(indexed uint256,indexed address,uint256)
          handler: handlePoolRefunded
        - event: Collected(indexed uint256,indexed address,indexed address,uint256)
          handler: handleCollected
        - event: TransferSingle(indexed address,indexed address,indexed address,uint256,uint256)
          handler: handleTransferSingle
        - event: TransferBatch(indexed address,indexed address,indexed address,uint256[],uint256[])
          handler: handleTransferBatch
  - kind: ethereum/contract
    name: PayoutRuns
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: PayoutRuns
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: PayoutRuns/PayoutRuns.wasm
      entities:
        - Asset
        - CoverGroup
        - GroupBatch
        - PayoutRun
        - RunSource
        - RunVerdict
      abis:
        - name: PayoutRuns
          file: PayoutRuns/PayoutRuns.json
        - name: ERC20Metadata
          file: PayoutRuns/ERC20Metadata.json
      eventHandlers:
        - event: Enrolled(indexed bytes32,indexed uint256,indexed
            address,address,address,(bytes32,uint128,uint32))
          handler: handleEnrolled
        - event: SurplusReleased(indexed bytes32,indexed address,uint256)
          handler: handleSurplusReleased
        - event: RunOpened(indexed bytes32,indexed address,indexed
            address,(address,address,address,address,uint128,uint128,bytes3,bytes32,uint32,bytes32,bytes32,uint40,uint40),(bytes32,bytes32,uint128,uint128,uint256,uint128)[])
          handler: handleRunOpened
        - event: RunTaken(indexed bytes32)
          handler: handleRunTaken
        - event: RunReported(indexed bytes32,uint256)
          handler: handleRunReported
        - event: RunAnswered(indexed bytes32,indexed bytes32,(uint128,uint128,uint128,bytes32))
          handler: handleRunAnswered
        - event: RunAbandoned(indexed bytes32,uint256)
          handler: handleRunAbandoned
        - event: RunChanged(indexed bytes32,uint256,uint256,uint256)
          handler: handleRunChanged
        - event: RunBondLost(indexed bytes32,uint256)
          handler: handleRunBondLost
        - event: RunBondReleased(indexed bytes32,uint256)
          handler: handleRunBondReleased
  - kind: ethereum/contract
    name: Facilities
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: Facilities
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: Facilities/Facilities.wasm
      entities:
        - Asset
        - Facility
        - FacilityAllocation
        - FacilityInvestor
      abis:
        - name: Facilities
          file: Facilities/Facilities.json
      eventHandlers:
        - event: FacilityOpened(indexed address,indexed
            address,uint40,(address,uint96,uint16,uint16,(uint256,uint16)[]))
          handler: handleFacilityOpened
        - event: CapitalDeposited(indexed address,indexed address,uint8,uint256,address)
          handler: handleCapitalDeposited
        - event: CapitalPaid(indexed address,indexed address,uint8,uint256,address)
          handler: handleCapitalPaid
        - event: StandingOrderSet(indexed address,indexed address,bool)
          handler: handleStandingOrderSet
        - event: NextFacilityNamed(indexed address,indexed address,uint40)
          handler: handleNextFacilityNamed
  - kind: ethereum/contract
    name: DistributionFactory
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: DistributionFactory
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: DistributionFactory/DistributionFactory.wasm
      entities:
        - Asset
        - Distribution
      abis:
        - name: DistributionFactory
          file: DistributionFactory/DistributionFactory.json
      eventHandlers:
        - event: DistributionOpened(indexed address,indexed address,indexed uint256,uint8,uint40)
          handler: handleDistributionOpened
  - kind: ethereum/contract
    name: DisputeBond
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: DisputeBond
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: DisputeBond/DisputeBond.wasm
      entities:
        - DisputeBond
      abis:
        - name: DisputeBond
          file: DisputeBond/DisputeBond.json
      eventHandlers:
        - event: DisputeBonded(indexed bytes32,indexed address,uint256,bytes32)
          handler: handleDisputeBonded
        - event: BondReturned(indexed bytes32,indexed address,uint256)
          handler: handleBondReturned
        - event: BondForfeited(indexed bytes32,indexed address,uint256)
          handler: handleBondForfeited
  - kind: ethereum/contract
    name: EvidenceHearings
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: EvidenceHearings
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: EvidenceHearings/EvidenceHearings.wasm
      entities:
        - Finding
        - Hearing
      abis:
        - name: EvidenceHearings
          file: EvidenceHearings/EvidenceHearings.json
      eventHandlers:
        - event: HearingOpened(indexed bytes32,indexed address,uint256,uint64)
          handler: handleHearingOpened
        - event: HearingClosed(indexed bytes32,uint8,uint256,uint256)
          handler: handleHearingClosed
        - event: FindingMade(indexed bytes32,indexed uint32,uint40)
          handler: handleFindingMade
        - event: FindingExecuted(indexed bytes32,indexed uint32)
          handler: handleFindingExecuted
        - event: FindingOverruled(indexed bytes32,indexed uint32,bytes32)
          handler: handleFindingOverruled
        - event: FindingsOverruled(indexed uint32,bytes32)
          handler: handleFindingsOverruled
  - kind: ethereum/contract
    name: OperatorBonds
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: OperatorBonds
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: OperatorBonds/OperatorBonds.wasm
      entities:
        - BondedCommittee
        - BondPot
        - BondSlash
        - Operator
        - OperatorBond
        - OperatorOffence
        - ReportedLoss
      abis:
        - name: OperatorBonds
          file: OperatorBonds/OperatorBonds.json
      eventHandlers:
        - event: BondPosted(indexed bytes32,indexed address,address)
          handler: handleBondPosted
        - event: CommitteeBonded(indexed bytes32,indexed uint32)
          handler: handleCommitteeBonded
        - event: NoticeGiven(indexed bytes32,indexed address,uint40)
          handler: handleNoticeGiven
        - event: BondReturned(indexed bytes32,indexed address,address)
          handler: handleBondReturned
        - event: BondSlashed(indexed bytes32,indexed address,indexed bytes32,address)
          handler: handleBondSlashed
        - event: OffenceProved(indexed bytes32,indexed uint64,bool)
          handler: handleOffenceProved
        - event: DeclaredCulpable(indexed bytes32,bytes32)
          handler: handleDeclaredCulpable
        - event: LossReported(indexed uint64,indexed address,indexed uint256,uint256,bool)
          handler: handleLossReported
        - event: PotDivided(indexed uint64,uint256,uint256,uint256)
          handler: handlePotDivided
        - event: LossCompensated(indexed address,indexed uint256,indexed address,uint256)
          handler: handleLossCompensated
  - kind: ethereum/contract
    name: NexusValidationModule
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: NexusValidationModule
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: NexusValidationModule/NexusValidationModule.wasm
      entities:
        - Ballot
        - BallotWithdrawal
        - Decision
        - DecisionCall
        - DecisionRule
        - EmergencyPause
        - OpenDecisions
        - Protocol
        - Seat
        - SeatReplacement
        - SeatTerm
      abis:
        - name: NexusValidationModule
          file: NexusValidationModule/NexusValidationModule.json
      eventHandlers:
        - event: DecisionOpened(indexed bytes32,indexed uint8,indexed
            uint8,uint32,bytes32,(uint8,uint64,(address,uint256,bytes)[],bytes32,string,bytes32[]))
          handler: handleDecisionOpened
        - event: BallotCast(indexed bytes32,indexed uint8,uint8,bytes32)
          handler: handleBallotCast
        - event: QuorumReached(indexed bytes32,uint40)
          handler: handleQuorumReached
        - event: DecisionKilled(indexed bytes32)
          handler: handleDecisionKilled
        - event: DecisionExecuted(indexed bytes32)
          handler: handleDecisionExecuted
        - event: EmergencyPaused(indexed bytes32,indexed address,uint40,uint40)
          handler: handleEmergencyPaused
        - event: SeatGranted(indexed uint8,indexed address,indexed uint32,bytes,uint40)
          handler: handleSeatGranted
        - event: SeatVacated(indexed uint8,indexed address)
          handler: handleSeatVacated
        - event: SeatRenewed(indexed uint8,uint40)
          handler: handleSeatRenewed
        - event: BallotsWithdrawn(indexed bytes32,indexed uint8,uint8)
          handler: handleBallotsWithdrawn
        - event: ReplacementStopped(indexed uint8)
          handler: handleReplacementStopped
  - kind: ethereum/contract
    name: NexusGuard
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: NexusGuard
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: NexusGuard/NexusGuard.wasm
      entities:
        - Announcement
        - BreakGlass
      abis:
        - name: NexusGuard
          file: NexusGuard/NexusGuard.json
      eventHandlers:
        - event: Announced(indexed bytes32,indexed
            address,address,uint256,bytes,uint8,uint40,uint40)
          handler: handleAnnounced
        - event: AnnouncementUsed(indexed bytes32,indexed bytes32)
          handler: handleAnnouncementUsed
        - event: BreakGlass(indexed bytes32,indexed uint8)
          handler: handleBreakGlass
  - kind: ethereum/contract
    name: ActionClasses
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: ActionClasses
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ActionClasses/ActionClasses.wasm
      entities:
        - ActionEntry
        - ActionTarget
      abis:
        - name: ActionClasses
          file: ActionClasses/ActionClasses.json
      eventHandlers:
        - event: TargetSet(indexed address,uint8)
          handler: handleTargetSet
        - event: ClassSet(indexed address,indexed bytes4,uint8)
          handler: handleClassSet
        - event: TransferClassSet(indexed address,uint8)
          handler: handleTransferClassSet
  - kind: ethereum/contract
    name: Constitution
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: Constitution
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: Constitution/Constitution.wasm
      entities:
        - Condition
      abis:
        - name: Constitution
          file: Constitution/Constitution.json
      eventHandlers:
        - event: ConditionAdded(indexed uint256,indexed
            bytes32,address,uint32,uint8,bytes,uint256,uint256)
          handler: handleConditionAdded
        - event: ConditionRemoved(indexed uint256,indexed bytes32)
          handler: handleConditionRemoved
  - kind: ethereum/contract
    name: RailFactory
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: RailFactory
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: RailFactory/RailFactory.wasm
      entities:
        - Protocol
        - Rail
        - RailPage
      abis:
        - name: RailFactory
          file: RailFactory/RailFactory.json
      eventHandlers:
        - event: RailOpened(indexed uint256,indexed address,indexed
            address,address,address,address,bytes32,bytes32[],string,string)
          handler: handleRailOpened
  - kind: ethereum/contract
    name: RailBook
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: RailBook
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: RailBook/RailBook.wasm
      entities:
        - CompetenceWeight
        - Consent
        - RailEndorsement
        - RailFee
        - RailPack
        - RailPage
        - RailTrack
      abis:
        - name: RailBook
          file: RailBook/RailBook.json
      eventHandlers:
        - event: PageOpened(indexed address,bytes32,uint8,uint128)
          handler: handlePageOpened
        - event: CharterSet(indexed address,bytes32)
          handler: handleCharterSet
        - event: LeastLevelSet(indexed address,uint8)
          handler: handleLeastLevelSet
        - event: FeeSet(indexed address,indexed bytes32,uint16)
          handler: handleFeeSet
        - event: PackEnabled(indexed address,indexed bytes32,uint8)
          handler: handlePackEnabled
        - event: PackDisabled(indexed address,indexed bytes32)
          handler: handlePackDisabled
        - event: PoolEndorsed(indexed address,indexed address,indexed uint256,bytes32[])
          handler: handlePoolEndorsed
        - event: EndorsementWithdrawn(indexed address,indexed address,indexed uint256)
          handler: handleEndorsementWithdrawn
        - event: WeightsSet(indexed address,bytes32[],uint16[])
          handler: handleWeightsSet
        - event: TrackSet(indexed address,indexed address,indexed bytes4,bool)
          handler: handleTrackSet
        - event: ConsentGiven(indexed address,indexed bytes32,bytes32)
          handler: handleConsentGiven
        - event: ConsentWithdrawn(indexed address,indexed bytes32,bytes32)
          handler: handleConsentWithdrawn
  - kind: ethereum/contract
    name: CompetenceCredentials
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: CompetenceCredentials
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: CompetenceCredentials/CompetenceCredentials.wasm
      entities:
        - Credential
        - CredentialIssuer
      abis:
        - name: CompetenceCredentials
          file: CompetenceCredentials/CompetenceCredentials.json
      eventHandlers:
        - event: IssuerSet(indexed address,indexed bytes32,bool)
          handler: handleIssuerSet
        - event: CredentialIssued(indexed uint256,indexed address,indexed
            bytes32,uint8,address,uint40,bytes32)
          handler: handleCredentialIssued
        - event: CredentialRevoked(indexed uint256,indexed address,bytes32)
          handler: handleCredentialRevoked
  - kind: ethereum/contract
    name: ComponentRegistry
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: ComponentRegistry
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ComponentRegistry/ComponentRegistry.wasm
      entities:
        - Certification
        - Component
        - ComponentCase
        - Feed
        - Lineage
        - Protocol
        - Suspension
      abis:
        - name: ComponentRegistry
          file: ComponentRegistry/ComponentRegistry.json
      eventHandlers:
        - event: ComponentProposed(indexed bytes32,indexed bytes32,indexed
            address,uint8,(string,uint48,bytes32,bytes32,string))
          handler: handleComponentProposed
        - event: ComponentWithdrawn(indexed bytes32)
          handler: handleComponentWithdrawn
        - event: MaintainerNamed(indexed bytes32,indexed address)
          handler: handleMaintainerNamed
        - event: ComponentCertified(indexed bytes32,indexed address,uint8,uint8,uint40,bytes32)
          handler: handleComponentCertified
        - event: CaseOpened(indexed bytes32,indexed address,uint40,bytes32)
          handler: handleCaseOpened
        - event: CaseAnswered(indexed bytes32,indexed address,bytes32)
          handler: handleCaseAnswered
        - event: ComponentSuspended(indexed bytes32,indexed address,uint40,bool,bytes32)
          handler: handleComponentSuspended
        - event: ComponentDelisted(indexed bytes32,indexed address,bytes32)
          handler: handleComponentDelisted
        - event: CaseClosed(indexed bytes32,indexed address,bytes32)
          handler: handleCaseClosed
        - event: FeedLinked(indexed bytes32,indexed bytes32)
          handler: handleFeedLinked
  - kind: ethereum/contract
    name: RoundFactory
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: RoundFactory
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: RoundFactory/RoundFactory.wasm
      entities:
        - Asset
        - Round
        - RoundToken
      abis:
        - name: RoundFactory
          file: RoundFactory/RoundFactory.json
        - name: ERC20Metadata
          file: RoundFactory/ERC20Metadata.json
      eventHandlers:
        - event: RoundOpened(indexed address,indexed address,indexed
            address,uint8,address,address,string)
          handler: handleRoundOpened
        - event: RoundTermsSet(indexed
            address,uint16,uint40,uint40,uint40,uint40,uint40,uint128,uint16[])
          handler: handleRoundTermsSet
        - event: RoundTokenSet(indexed address,uint8,address,uint128)
          handler: handleRoundTokenSet
        - event: RailRoundOpened(indexed address,indexed address)
          handler: handleRailRoundOpened
  - kind: ethereum/contract
    name: CommonsFund
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: CommonsFund
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: CommonsFund/CommonsFund.wasm
      entities:
        - Asset
        - Award
        - AwardPayment
        - AwardRedirect
        - CommonsBook
        - CommonsIncome
        - CommonsInflow
        - CommonsSetting
        - CommonsShare
        - CompensationCut
        - Feed
        - Protocol
      abis:
        - name: CommonsFund
          file: CommonsFund/CommonsFund.json
      eventHandlers:
        - event: ShareFixed(indexed uint8,uint16,indexed address)
          handler: handleShareFixed
        - event: IncomeTaken(indexed address,indexed uint8,indexed address,uint256,uint256,bytes32)
          handler: handleIncomeTaken
        - event: IncomeFetched(indexed address,indexed uint8,indexed address,uint256)
          handler: handleIncomeFetched
        - event: AwardMade(indexed bytes32,indexed bytes32,indexed
            address,uint8,address,uint256,address,uint32)
          handler: handleAwardMade
        - event: StreamMade(indexed bytes32,uint40,uint40,uint40)
          handler: handleStreamMade
        - event: MilestoneMade(indexed bytes32,indexed
            bytes32,int64,bool,uint40,uint40,uint8,uint40)
          handler: handleMilestoneMade
        - event: MilestoneReleased(indexed bytes32,indexed bytes32,indexed address)
          handler: handleMilestoneReleased
        - event: StreamRevoked(indexed bytes32,indexed bytes32,uint256)
          handler: handleStreamRevoked
        - event: AwardLapsed(indexed bytes32,uint256)
          handler: handleAwardLapsed
        - event: AwardPaid(indexed bytes32,indexed address,indexed bytes32,address,uint256)
          handler: handleAwardPaid
        - event: AwardRedirected(indexed bytes32,indexed address,indexed address)
          handler: handleAwardRedirected
        - event: CompensationCut(indexed bytes32,indexed address,address,uint256,uint256)
          handler: handleCompensationCut
        - event: CompensationRaised(indexed bytes32,uint256)
          handler: handleCompensationRaised
        - event: SettingAnnounced(indexed address,indexed uint8,uint256,uint40,bytes32)
          handler: handleSettingAnnounced
  - kind: ethereum/contract
    name: GrievanceDesk
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: GrievanceDesk
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: GrievanceDesk/GrievanceDesk.wasm
      entities:
        - GrievanceTerms
        - GrievanceTotals
      abis:
        - name: GrievanceDesk
          file: GrievanceDesk/GrievanceDesk.json
      eventHandlers:
        - event: TermsSet(indexed
            uint32,(uint96,uint96,uint32,uint32,uint96,uint96,uint32,uint32,uint96,uint32,uint32,uint32,uint32,uint8,uint8,uint8))
          handler: handleTermsSet
  - kind: ethereum/contract
    name: GrievanceRail
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: GrievanceRail
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: GrievanceRail/GrievanceRail.wasm
      entities:
        - Arbiter
        - GrievanceAccount
        - GrievanceCase
        - GrievanceExhibit
        - GrievanceMove
        - GrievancePanel
        - GrievanceSeat
        - GrievanceSettlement
        - GrievanceStatistics
        - GrievanceTotals
      abis:
        - name: GrievanceRail
          file: GrievanceRail/GrievanceRail.json
      eventHandlers:
        - event: ArbitersPaid(indexed uint256,uint8,uint256)
          handler: handleArbitersPaid
        - event: CaseAdvanced(indexed uint256,uint8,uint8,uint40)
          handler: handleCaseAdvanced
        - event: CaseAnswered(indexed uint256,bytes32)
          handler: handleCaseAnswered
        - event: CaseAppealed(indexed uint256,indexed address,uint96,uint64)
          handler: handleCaseAppealed
        - event: CaseClaim(indexed uint256,bytes32,uint96,uint8)
          handler: handleCaseClaim
        - event: CaseClosed(indexed uint256,indexed uint64,uint8,uint8,uint256,uint256)
          handler: handleCaseClosed
        - event: CaseFixed(indexed uint256,uint32,uint96,bool,uint64,uint40)
          handler: handleCaseFixed
        - event: CaseOpened(indexed uint256,indexed address,indexed
            address,address,uint64,uint8,bytes32)
          handler: handleCaseOpened
        - event: CaseSettled(indexed uint256,uint256,bool,bytes32)
          handler: handleCaseSettled
        - event: CaseTakenOver(indexed uint256,indexed address)
          handler: handleCaseTakenOver
        - event: ExhibitFiled(indexed uint256,indexed address,indexed bytes32,bool)
          handler: handleExhibitFiled
        - event: ExhibitStruck(indexed uint256,indexed bytes32)
          handler: handleExhibitStruck
        - event: PanelRuled(indexed uint256,uint8,uint8,uint8)
          handler: handlePanelRuled
  - kind: ethereum/contract
    name: GrievancePanels
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: GrievancePanels
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: GrievancePanels/GrievancePanels.wasm
      entities:
        - Arbiter
        - GrievanceCase
        - GrievancePanel
        - GrievanceSeat
      abis:
        - name: GrievancePanels
          file: GrievancePanels/GrievancePanels.json
      eventHandlers:
        - event: PanelDrawn(indexed uint256,uint8,uint64,bytes32,address[],uint40,uint40)
          handler: handlePanelDrawn
        - event: Recused(indexed uint256,uint8,indexed address)
          handler: handleRecused
        - event: RulingCommitted(indexed uint256,uint8,indexed address,bytes32)
          handler: handleRulingCommitted
        - event: RulingRevealed(indexed uint256,uint8,indexed address,uint8,bytes32)
          handler: handleRulingRevealed
  - kind: ethereum/contract
    name: GrievanceOrders
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: GrievanceOrders
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: GrievanceOrders/GrievanceOrders.wasm
      entities:
        - GrievanceOrder
      abis:
        - name: GrievanceOrders
          file: GrievanceOrders/GrievanceOrders.json
      eventHandlers:
        - event: Apologised(indexed uint256,indexed address,bytes32,string)
          handler: handleApologised
        - event: CompensationAwarded(indexed uint256,indexed address,uint256,uint256)
          handler: handleCompensationAwarded
        - event: ComponentProceeded(indexed uint256,indexed bytes32,uint8)
          handler: handleComponentProceeded
        - event: CorrectionOrdered(indexed uint256,indexed bytes32,indexed bytes32,uint32)
          handler: handleCorrectionOrdered
        - event: CorrectionProved(indexed uint256,indexed bytes32,indexed bytes32)
          handler: handleCorrectionProved
        - event: OrderDone(indexed uint256,indexed uint8)
          handler: handleOrderDone
        - event: OrderIssued(indexed uint256,indexed uint8,indexed bytes32,uint256,uint40)
          handler: handleOrderIssued
        - event: OrderMissed(indexed uint256,indexed uint8)
          handler: handleOrderMissed
  - kind: ethereum/contract
    name: GrievanceLedger
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: GrievanceLedger
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: GrievanceLedger/GrievanceLedger.wasm
      entities:
        - GrievanceAccount
        - GrievanceEntry
        - GrievanceTotals
      abis:
        - name: GrievanceLedger
          file: GrievanceLedger/GrievanceLedger.json
      eventHandlers:
        - event: Collected(indexed bytes32,indexed address,uint256)
          handler: handleCollected
        - event: Forwarded(indexed uint256,uint256)
          handler: handleForwarded
        - event: Moved(indexed bytes32,indexed bytes32,uint256)
          handler: handleMoved
        - event: Withdrawn(indexed address,uint256)
          handler: handleWithdrawn
  - kind: ethereum/contract
    name: ArbiterRegister
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: ArbiterRegister
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: ArbiterRegister/ArbiterRegister.wasm
      entities:
        - Arbiter
        - ArbiterConflict
        - ArbiterPenalty
        - GrievanceAccount
        - GrievanceTotals
      abis:
        - name: ArbiterRegister
          file: ArbiterRegister/ArbiterRegister.json
      eventHandlers:
        - event: ArbiterJoined(indexed address,uint96,uint40)
          handler: handleArbiterJoined
        - event: ArbiterLeft(indexed address,uint40,bool)
          handler: handleArbiterLeft
        - event: ArbiterListed(indexed address)
          handler: handleArbiterListed
        - event: ArbiterPenalised(indexed address,uint256,uint256)
          handler: handleArbiterPenalised
        - event: ArbiterReleased(indexed address,uint256)
          handler: handleArbiterReleased
        - event: BondSet(uint96)
          handler: handleBondSet
        - event: ConflictDeclared(indexed address,indexed bytes32,bool)
          handler: handleConflictDeclared
  - kind: ethereum/contract
    name: RespondentBonds
    network: nexus
    source:
      address: "0x0000000000000000000000000000000000000000"
      abi: RespondentBonds
      startBlock: 0
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: RespondentBonds/RespondentBonds.wasm
      entities:
        - GrievanceAccount
        - RespondentBond
      abis:
        - name: RespondentBonds
          file: RespondentBonds/RespondentBonds.json
      eventHandlers:
        - event: BondNoticeGiven(indexed address,uint40)
          handler: handleBondNoticeGiven
        - event: BondNoticeTakenBack(indexed address)
          handler: handleBondNoticeTakenBack
        - event: BondReleased(indexed address,uint256)
          handler: handleBondReleased
        - event: BondSlashed(indexed address,indexed bytes32,uint256)
          handler: handleBondSlashed
        - event: RespondentBonded(indexed address,indexed address,uint256,uint256)
          handler: handleRespondentBonded
templates:
  - kind: ethereum/contract
    name: LostSeats
    network: nexus
    source:
      abi: LostSeats
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: templates/LostSeats/LostSeats.wasm
      entities:
        - Seat
        - SeatReplacement
        - SeatTerm
      abis:
        - name: LostSeats
          file: LostSeats/LostSeats.json
      eventHandlers:
        - event: ReplacementAnnounced(indexed uint8,indexed
            uint256,(uint8,bytes,address,uint40),uint40,uint40)
          handler: handleReplacementAnnounced
        - event: ReplacementCompleted(indexed uint8,indexed uint256)
          handler: handleReplacementCompleted
        - event: StandInNamed(indexed uint8,indexed uint32,address)
          handler: handleStandInNamed
  - kind: ethereum/contract
    name: QuadraticRound
    network: nexus
    source:
      abi: QuadraticRound
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: templates/QuadraticRound/QuadraticRound.wasm
      entities:
        - Round
        - RoundApplication
        - RoundDebt
        - RoundFunder
        - RoundGift
        - RoundGiftChange
        - RoundIdentity
        - RoundMilestone
        - RoundPayment
        - RoundPerson
        - RoundProject
        - RoundProjectTotal
        - RoundToken
      abis:
        - name: QuadraticRound
          file: QuadraticRound/QuadraticRound.json
      eventHandlers:
        - event: ProjectApplied(indexed address,bytes32,string)
          handler: handleProjectApplied
        - event: ProjectAccepted(indexed uint32,indexed address,bytes32,bytes32)
          handler: handleProjectAccepted
        - event: ProjectRejected(indexed address,bytes32,bytes32)
          handler: handleProjectRejected
        - event: ProjectDisqualified(indexed uint32,bytes32)
          handler: handleProjectDisqualified
        - event: RecipientChanged(indexed uint32,indexed address)
          handler: handleRecipientChanged
        - event: PersonRegistered(indexed address,indexed bytes32,bytes32)
          handler: handlePersonRegistered
        - event: PersonStruck(indexed address,bytes32)
          handler: handlePersonStruck
        - event: Contributed(indexed address,indexed address,uint256[])
          handler: handleContributed
        - event: ContributionRefunded(indexed uint32,indexed address,indexed address,uint8,uint256)
          handler: handleContributionRefunded
        - event: PoolFunded(indexed address,uint256)
          handler: handlePoolFunded
        - event: PoolRefunded(indexed address,uint256)
          handler: handlePoolRefunded
        - event: RoundCancelled(bytes32)
          handler: handleRoundCancelled
        - event: ProjectCapped(indexed uint32,uint256)
          handler: handleProjectCapped
        - event: RoundMatched(uint256,uint256,bytes32)
          handler: handleRoundMatched
        - event: MilestoneReleased(indexed uint32,uint8,bytes32)
          handler: handleMilestoneReleased
        - event: MilestonesForfeited(indexed uint32,uint8,uint256,bytes32)
          handler: handleMilestonesForfeited
        - event: PayoutsHeld(indexed uint32,uint40,bytes32)
          handler: handlePayoutsHeld
        - event: HoldEnded(indexed uint32,bytes32)
          handler: handleHoldEnded
        - event: ContributedPaid(indexed uint32,indexed address,uint8,uint256)
          handler: handleContributedPaid
        - event: MatchPaid(indexed uint32,indexed address,uint256)
          handler: handleMatchPaid
        - event: LeftoverPaid(uint256)
          handler: handleLeftoverPaid
        - event: PaymentOwed(indexed address,indexed address,uint256)
          handler: handlePaymentOwed
        - event: OwedPaid(indexed address,indexed address,indexed address,uint256)
          handler: handleOwedPaid
  - kind: ethereum/contract
    name: Distribution
    network: nexus
    source:
      abi: Distribution
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: DistributionFactory/DistributionFactory.wasm
      entities:
        - Distribution
        - RefusedEntry
      abis:
        - name: Distribution
          file: Distribution/Distribution.json
      eventHandlers:
        - event: PaymentCollected(indexed uint32,uint256)
          handler: handlePaymentCollected
        - event: EntryRefused(indexed uint256,indexed address,uint256)
          handler: handleEntryRefused
        - event: RestSent(indexed address,uint256)
          handler: handleRestSent
  - kind: ethereum/contract
    name: RailGovernor
    network: nexus
    source:
      abi: RailGovernor
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: templates/RailGovernor/RailGovernor.wasm
      entities:
        - Rail
        - RailCall
        - RailProposal
        - RailVote
      abis:
        - name: RailGovernor
          file: RailGovernor/RailGovernor.json
      eventHandlers:
        - event: ProposalCreated(uint256,address,address[],uint256[],string[],bytes[],uint256,uint256,string)
          handler: handleProposalCreated
        - event: ProposalCites(indexed uint256,bytes32[])
          handler: handleProposalCites
        - event: ProposalDeclaresEffects(indexed uint256,bytes32)
          handler: handleProposalDeclaresEffects
        - event: ProposalExtended(indexed uint256,uint64)
          handler: handleProposalExtended
        - event: ProposalQueued(uint256,uint256)
          handler: handleProposalQueued
        - event: ProposalExecuted(uint256)
          handler: handleProposalExecuted
        - event: ProposalCanceled(uint256)
          handler: handleProposalCanceled
        - event: VoteCast(indexed address,uint256,uint8,uint256,string)
          handler: handleVoteCast
        - event: VoteCastWithParams(indexed address,uint256,uint8,uint256,string,bytes)
          handler: handleVoteCastWithParams
        - event: VotingDelaySet(uint256,uint256)
          handler: handleVotingDelaySet
        - event: VotingPeriodSet(uint256,uint256)
          handler: handleVotingPeriodSet
        - event: LateQuorumVoteExtensionSet(uint64,uint64)
          handler: handleLateQuorumVoteExtensionSet
        - event: QuorumNumeratorUpdated(uint256,uint256)
          handler: handleQuorumNumeratorUpdated
        - event: SuperQuorumNumeratorUpdated(uint256,uint256)
          handler: handleSuperQuorumNumeratorUpdated
        - event: ProposalThresholdSet(uint256,uint256)
          handler: handleProposalThresholdSet
        - event: ProposalGuardianSet(address,address)
          handler: handleProposalGuardianSet
  - kind: ethereum/contract
    name: RailTimelock
    network: nexus
    source:
      abi: RailTimelock
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: templates/RailTimelock/RailTimelock.wasm
      entities:
        - Rail
      abis:
        - name: RailTimelock
          file: RailTimelock/RailTimelock.json
      eventHandlers:
        - event: MinDelayChange(uint256,uint256)
          handler: handleMinDelayChange
        - event: DAOURIUpdate(address,string)
          handler: handleDaoUriUpdate
        - event: CallScheduled(indexed bytes32,indexed
            uint256,address,uint256,bytes,bytes32,uint256)
          handler: handleCallScheduled
  - kind: ethereum/contract
    name: RailMembership
    network: nexus
    source:
      abi: RailMembership
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: templates/RailMembership/RailMembership.wasm
      entities:
        - Delegation
        - Rail
        - RailAccount
      abis:
        - name: RailMembership
          file: RailMembership/RailMembership.json
      eventHandlers:
        - event: MemberAdmitted(indexed address,bytes32)
          handler: handleMemberAdmitted
        - event: MemberRemoved(indexed address,bytes32)
          handler: handleMemberRemoved
        - event: MemberResigned(indexed address)
          handler: handleMemberResigned
        - event: SharesDelegated(indexed address,address[],uint16[])
          handler: handleSharesDelegated
        - event: DelegateVotesChanged(indexed address,uint256,uint256)
          handler: handleDelegateVotesChanged
  - kind: ethereum/contract
    name: RailTreasury
    network: nexus
    source:
      abi: RailTreasury
    mapping:
      kind: ethereum/events
      apiVersion: 0.0.9
      language: wasm/assemblyscript
      file: templates/RailTreasury/RailTreasury.wasm
      entities:
        - RailBudget
        - RailExpense
        - RailPayment
        - RailSignature
      abis:
        - name: RailTreasury
          file: RailTreasury/RailTreasury.json
      eventHandlers:
        - event: TreasuryPaid(indexed address,indexed address,uint256,bytes32)
          handler: handleTreasuryPaid
        - event: TreasurySigned(indexed bytes32,uint40)
          handler: handleTreasurySigned
        - event: BudgetSet(indexed address,uint96,uint32)
          handler: handleBudgetSet
        - event: BudgetSpent(indexed address,uint256,uint256)
          handler: handleBudgetSpent
