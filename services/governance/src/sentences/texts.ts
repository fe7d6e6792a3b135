/** What a call does, in English. A placeholder is an argument of the call, or a value that table.ts gives. Pages translate by key. */
export const callSentences = {
  // Calls that carry others
  carry: 'make the following calls through {contract}',
  schedule: 'schedule the following calls in {contract}, which can run them later',
  recoverSafe:
    'change the owners of the Safe {safe} after {delay}, unless it cancels; new owners: {added}; removed owners: {removed}; signatures needed afterwards: {threshold}',
  keepSafe: 'cancel a recovery of the Safe {safe}',
  unschedule: 'cancel the call of {functions} that {caller} has scheduled',

  // Seats and the rules of the NVM
  giveSeat: 'let {owner} hold seat {seatId} and vote for it until {termEndsAt}',
  seatKey:
    'let the key {signer} vote for seat {seatId} until {termEndsAt}; that key is not the account of its owner, {owner}',
  renewSeat: 'let the holder of seat {seatId} vote until {termEndsAt}',
  vacateSeat: 'take seat {seatId} from its holder, who can then neither vote nor veto',
  classAtOnce: 'let {count} seats call {functions} at once, for any amount or account that the contract allows',
  classDelayed: 'let {count} seats call {functions} after a delay of {delay}',
  transferClass: 'let {count} seats send any amount of the native currency to {target}, after a delay of {delay}',
  targetPlain: 'let only the function decide how many seats a call of {target} needs, whatever calls it carries',
  targetCarrier: 'trust {target} to run only the calls that it is given; these then decide how many seats must agree',
  targetProtected: 'require a constitutional decision for every call of {target}, permanently',
  addConditions: 'refuse later decisions that break new conditions of the constitution ({count}), on {phrases}',
  removeConditions: 'remove conditions from the constitution ({count}), so that later decisions can change {phrases}',

  // The Safe
  enableModule: 'let {module} act as the Safe without a vote, as far as its guard allows',
  disableModule: 'stop {module} from acting as the Safe',
  setGuard: 'let {guard} allow or refuse transactions of the Safe, in place of the present guard',
  noGuard: 'let owners of the Safe act without a vote, an announcement or a delay',
  noModuleGuard: 'let every module of the Safe act unchecked',
  threshold: 'let {threshold} owners sign for the Safe, as far as its guard allows',
  addOwner: 'let {owner} sign for the Safe, which then needs {threshold} signatures',
  removeOwner: 'stop {owner} from signing for the Safe, which then needs {threshold} signatures',
  swapOwner: 'let {newOwner} sign for the Safe in place of {owner}',
  fallbackHandler: 'let the code at {handler} say what the Safe has signed',

  // Roles
  grantAdmin: 'let {account} give and take every power',
  grantRole: 'give {account} the role {roleId}, which is meant for calling {functions}',
  grantOtherRole: 'let {account} call every function that is ever assigned to the role {roleId}',
  revokeRole: 'take the powers of the role {roleId} from {account}',
  labelRole: 'label the role {roleId}, which changes no power',
  roleAdmin: 'let holders of the role {admin} give and take the role {roleId}',
  roleGuardian: 'let holders of the role {guardian} cancel the scheduled calls of the role {roleId}',
  executionDelay: 'give {account} the role {roleId}, and make each of its calls wait {executionDelay}',
  grantDelay: 'make new holders of the role {roleId} wait {newDelay}',
  adminDelay: 'make each change of the powers over {target} wait {newDelay}',
  closeTarget: 'let nobody call the restricted functions of {target}, not even in an emergency',
  openTarget: 'let holders of roles call the restricted functions of {target} again',
  functionRole: 'let only holders of the role {roleId} call {functions}',
  functionPublic: 'let everyone call {functions}',
  authority: 'let {newAuthority} alone decide who has power over {target}',

  // Evidence and operators
  pauseEvidence: 'let no operator anchor evidence for {durationSeconds}',
  pauseCovers: 'stop the sales and payouts of {contract} for {durationSeconds}',
  pausePools: 'stop deposits and sales of all pools and facilities for {durationSeconds}; payouts and refunds go on',
  pauseFacilities: 'stop deposits and rolls of all facilities for {durationSeconds}; investors can still collect',
  endPools: 'end deposits and sales of all pools and facilities permanently; sold covers are still paid',
  endFacilities: 'end deposits and rolls of all facilities permanently; investors can still collect',
  extendPause: 'keep {contract} paused for another {durationSeconds}',
  dispute: 'dispute the evidence {reading}, which delays payouts on it, unless a pool pays during disputes',
  extendDispute:
    'keep the evidence {reading} in dispute for longer, which delays payouts on it, unless a pool pays during disputes',
  uphold: 'uphold the evidence {reading}, so that covers are settled on it',
  void: 'void the evidence {reading}, so that it does not count, and its period can be measured again',
  overrule:
    'overrule the arbiters who found the evidence {reading} false: its signers keep their bonds, and the evidence stays void',
  overruleAll:
    'overrule all waiting findings of arbiters against committee {configVersion}: its operators keep their bonds, and the evidence stays void',
  committee: 'let any {quorum} of these operators sign evidence from {activeFrom}: {operators}',
  committeePaid:
    'let any {quorum} of these operators sign evidence from {activeFrom}: {operators}. Bonds were paid as follows: {payers}',
  committeeStranger:
    'let any {quorum} of these operators sign evidence from {activeFrom}: {operators}. Bonds were paid as follows: {payers}. Warning: unknown accounts have paid bonds, and each could end the committee by giving notice: {strangers}',
  culpable:
    'take the bond of {assets} from each operator who signed the evidence {reading}: {operators}; this closes their committee, so measuring stops until the next one starts',
  liftHold: 'lift the hold of {operator} on the evidence of committee {configVersion}; that operator keeps its bond',
  punishHold: 'lift the hold of {operator} on the evidence of committee {configVersion}, and take its bond of {assets}',
  backPool:
    'let the bonds of operators compensate the pool {pool} for false evidence of windows that have not ended yet, in their token and as far as they reach',

  // Components and credentials
  certify: 'certify {component} at level {conformanceLevel} until {expiresAt}, for evidence up to level {eql}',
  openCase: 'open a case against {component}; its publisher has 14 days to answer',
  suspendUrgently: 'suspend the certificate of {component} for 7 days, before its publisher is heard',
  suspend: 'suspend the certificate of {component} for 90 days',
  dismiss: 'close the case against {component}, and lift its suspension',
  delist: 'delist {component}, so that no rail can use it',
  stopFeeds: 'stop the evidence of these feeds, so that their open covers are refunded instead of paid: {feeds}',
  resumeFeeds: 'let operators sign evidence of these feeds again: {feeds}',
  enforce: 'apply the present standing of a component to new evidence and sales, as anyone can',
  addIssuer: 'let {issuer} issue credentials in the field {field}, which can add votes and qualify arbiters',
  addArbiterIssuer:
    'let {issuer} alone choose arbiters: with a panel of its own accounts it could decide complaints, award itself compensation, and have true evidence found false',
  removeIssuer: 'stop {issuer} from issuing credentials in the field {field}',
  issueCredential: 'give {holder} a credential of level {level} in the field {field} until {expiresAt}',
  revokeCredential: 'take credential {credentialId} from {holder}',

  // Money
  transfer: 'send {assets} from {payer} to {to}',
  transferFrom: 'move {assets} from {from} to {to}',
  approve: 'let {spender} take up to {assets} from {payer} without another vote',
  donate: 'give {assets} from {payer} to the commons',
  grant: 'give {to} a grant of {assets} from the commons',
  stream: 'pay {assets} from the commons to {to}, evenly from {startAt} to {endAt}, and nothing before {cliffAt}',
  pledge:
    'pay {assets} from the commons to {to} if evidence shows by {deadline} that the feed {feedId} reads {threshold}',
  revokeAward: 'end the stream of {assets} to {to}; what has not vested goes back to the commons',
  commonsLimit: "announce that the commons' {phrases} becomes {assets}",
  depositInPool: 'deposit {assets} from {payer} in the pool {pool}; {to} gets the shares',
  collect: 'send {to} what the pool {pool} owes {account}',
  buyCover: 'pay the premium that insures {holder} for {coverAssets} under the cover {cover}',

  // Rounds and complaints
  openNetworkRound:
    'open a funding round that takes donations from {contributeFrom} to {contributeUntil}; {reviewer} chooses the projects, and the gate {gate} whose donations count; forfeits go {phrases}',
  openNetworkCocmRound:
    'open a funding round that takes donations from {contributeFrom} to {contributeUntil}; {reviewer} chooses the projects, and the gate {gate} whose donations count; forfeits go {phrases}; the cluster match (COCM) shares out {percent} % of the pool, {teller} posts the shares, and {guard} can void them',
  postShares: 'post the shares of the round {round}; they are paid unless its guard voids them',
  voidShares:
    'void the shares that are posted for the round {round}; unless the teller posts again in time, no project gets a match',
  cancelRound: 'cancel the round {round}: no project is paid, and everybody gets back what they gave',
  holdProject: 'stop the payouts of project {project} in the round {round} until {until}',
  freeProject: 'let project {project} in the round {round} be paid again',
  newRecipient:
    'let {recipient} take the money of project {project} in the round {round} after 30 days, unless its present recipient objects',
  keepRecipient: 'keep the present recipient of project {project} in the round {round}',
  returnTransfer: 'give {to} {assets} that reached the round {round} by a plain transfer',
  setClerk: 'let {clerk} enrol and remove residents and replace their letters, if {register} is their register',
  fundMatch: 'add {assets} from {payer} to the match of the round {round}',
  complaintTerms:
    'set all terms of new complaints: a bond of {bondAssets}, or {appealBondAssets} to appeal; claims up to {mostClaimAssets}; {answerSeconds} to answer, and {appealSeconds} to appeal; {panelSize} arbiters, or {appealPanelSize} on appeal, with a reward of {rewardAssets} and a penalty of {penaltyAssets}',
  arbiterBond: 'ask a bond of {assets} from new arbiters',
  startCases: 'number the complaints of {contract} after {lastCaseId}',
  answerCase: 'answer complaint {caseId} with the text whose hash is {answerHash}',
  appealCase: 'pay the bond for an appeal, so that a new panel hears complaint {caseId}',
  postBond: 'post {assets} from {payer} as the bond from which {respondent} pays lost complaints',

  // The rules of a rail
  waivePay: 'let the rail pay any amount to anyone by its own votes; its budget then limits nothing',
  waiveBudget: 'let the rail set its own budget, and so pay any amount by its own votes',
  waiveSign:
    'let the rail sign anything for its treasury by its own votes, such as a permit to pay any amount outside the budget',
  waive: 'let the rail call {functions} with any arguments, without the consent of the seats',
  endWaiver: 'end the waiver by which the rail calls {functions} without the consent of the seats',
  signHash:
    'sign the hash {hash} for the treasury until {validUntil}; it can stand for anything, such as a permit to take all its money',
  payNative: 'pay {assets} of the native currency from the treasury to {to}, outside the budget',
  idleFee: 'record a fee of {percent} % that no contract collects',
  setCharter: 'adopt the charter with the hash {charterHash}; its text changes no rule of the contracts',
  minLevel: 'accept only models that are certified at level {leastLevel} or higher',
  weights: 'give members with credentials up to {percent} % of a vote more, in place of the present weights',
  votingDelay: 'start each vote {newVotingDelay} after its proposal',
  votingPeriod: 'give members {newVotingPeriod} to vote',
  lateQuorum: 'keep a vote open for {newVoteExtension} after it reaches its quorum',
  proposalThreshold:
    'let only accounts with at least {newProposalThreshold} votes propose; without a vote token, a member has 10000',
  quorum: 'let a proposal pass if {percent} % of all votes say yes or abstain, and yes outweighs no',
  superQuorum: 'let {percent} % of all votes pass a proposal early, before the others have voted',
  guardian: 'let {newProposalGuardian} cancel proposals of the rail, in place of any present guardian',
  noGuardian: 'leave the rail without a guardian who can cancel proposals',
  timelockDelay: 'let what has passed in {contract} take effect after {newDelay}',
  daoUri: 'change the web address of the documents of the rail, which changes no power',

  // As a member or guardian of another rail
  admitRail: 'admit rail {rail} as a member',
  removeRail: 'remove rail {rail} from the members',
  voteFor: 'vote for proposal {proposalId} of rail {rail}',
  voteAgainst: 'vote against proposal {proposalId} of rail {rail}',
  voteAbstain: 'abstain on proposal {proposalId} of rail {rail}, which counts towards its quorum',
  proposeThere: 'propose the following to rail {rail}',
  cancelThere: 'cancel the following proposal of rail {rail}',
  objectThere: 'object to the replacement of the guardian of rail {rail}, which then needs the consent of the seats',
  recover:
    'drop from the quorum of rail {rail} all members who stay silent for 90 days, so that the others can decide alone; {percent} % of the votes have answered',
  endRecovery: 'cancel the recovery of the quorum of rail {rail}, unless it is completed',
  askRecovery: 'ask the seats to drop silent members from the quorum of rail {rail}',
  present: 'stay in the quorum of rail {rail}',
  envoy: 'let {delegatee} propose and vote as our envoy in rail {rail}, without asking us',
  noEnvoy: 'have no envoy in rail {rail}, and vote there by our own proposals',
  resign: 'leave rail {rail}, and give up our vote there',
  waiveVote: 'let the rail vote in rail {rail} without the consent of the seats',
  waiveLeaving: 'let the rail withdraw its attestations, and so leave an index, without the consent of the seats',
  waiveEnvoy: 'let the rail name and recall its envoy in rail {rail} without the consent of the seats',

  // Frozen contracts
  listPool: 'let the pool {account} sell covers in {contract}',
  addUnderwriter: 'let {account} sell covers that the capital of {contract} pays',
  removeUnderwriter: 'stop {account} from selling covers of {contract}',
  underwriterLimit: 'let {underwriter} put up to {maxAssets} of {contract} at risk',
  templateLimits:
    'let {contract} sell covers on the feed {feedId} at an expected loss of {percent} %, with up to {maxGroupAssets} at risk in their group',
  setVault: 'let {contract} lend idle capital to the vault {newVault}, which could keep it',
  lend: 'lend {assets} to the vault of {contract}',
  takeBack: 'take back what {contract} has lent to its vault',
  grantEditor: 'let {editor} edit improvement proposals until {endsAt}',
  endEditor: 'stop {editor} from editing improvement proposals',
  grantMaintainer: 'let {maintainer} maintain the standard {specId} until {endsAt}',
  endMaintainer: 'stop {maintainer} from maintaining the standard {specId}',
  acceptNip: 'accept improvement proposal {nipId}',
  rejectNip: 'reject improvement proposal {nipId}',
  openCharter: 'open a charter that {keeper} can amend',
  charterKeeper: 'let only {keeper} amend the charter {charterId}',
  amendCharter: 'amend the charter {charterId}; its text changes no rule of the contracts',
  'file.first': 'adopt the rail’s first file',
  'file.changes': 'adopt a file that changes {phrases}',
  'file.same': 'adopt the same file again',
  'file.unread': 'adopt a file that cannot be read',
  'file.list': 'decide whom a plan pays',

  // What `{phrases}` can hold
  'file.signals': 'the data sources',
  'file.payouts': 'the payout terms of new pools',
  'file.payees': 'the payees',
  'file.pools': 'the funding or sales of pools',
  'file.year': 'the year',
  'file.warnings': 'the warnings or notices',
  'file.round': 'the funding round',
  'file.other': 'the rail’s settings',
  'forfeits.commons': 'to the commons',
  'forfeits.funders': 'back to the funders',
  'topic.guard': 'the guards of the Safe',
  'topic.threshold': 'the number of signatures that the Safe needs',
  'topic.module': 'whether votes control the Safe',
  'topic.roles': 'who holds protected powers',
  'topic.awards': 'whether the commons can pay its awards',
  'topic.other': 'what is listed with the exact calls',
  'setting.0': 'limit of grants in any 30 days',
  'setting.1': 'limit of compensation in any 30 days',
  'setting.2': 'floor',
} as const

export type SentenceKey = keyof typeof callSentences
