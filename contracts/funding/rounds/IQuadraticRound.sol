// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC5267} from "@openzeppelin/contracts/interfaces/IERC5267.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {Gift} from "./Gift.sol";
import {IIdentityGate} from "./IIdentityGate.sol";
import {IMatchResult} from "../posted/IMatchResult.sol";
import {IPostedRound} from "../posted/IPostedRound.sol";
import {MatchLeaf} from "../posted/IMatchResult.sol";
import {MatchVariant} from "./MatchFormula.sol";

/// @notice A token that a round accepts besides its asset.
struct TokenRate {
    IERC20 token;
    uint128 unitsWad; // units of the round for one base unit of the token, 1e18 = 1
}

/// @dev Add it to `capBps` when you open a round, and forfeits go back to the funders instead of the commons. A new field would
/// change the selectors that deployed treasuries, roles and decision classes name. Earlier factories refuse it, and `termsOf`
/// and events never show it: ask `IRoundFactory.forfeitsGoToFunders`.
uint16 constant FORFEITS_TO_FUNDERS = 0x8000;

struct RoundTerms {
    IERC20 asset; // what the pool is in; its base unit is the unit of the round
    MatchVariant variant;
    uint16 capBps; // the most of the pool that one project is matched; 10,000: no cap
    uint40 applyUntil; // unix seconds, all exclusive, in this order
    uint40 contributeFrom; // inclusive; reviews of applications end here
    uint40 contributeUntil;
    uint40 reviewUntil; // of contributions; here everything freezes
    uint40 payoutUntil; // here every milestone that was not forfeited is released
    address reviewer;
    IIdentityGate gate;
    IMatchResult results; // nobody unless the result is posted
    uint128 postedParameter; // of a posted result: COCM's share in bps, or as in `IPostedRound`; otherwise 0
    uint16[] milestoneBps; // parts of a project's match, 1 to 6, adding up to 10,000; the first is due with the result
    TokenRate[] others; // at most 7
    string metadataURI;
}

enum Phase {
    Application,
    Contribution,
    Review,
    Matching,
    Payout,
    Cancelled
}

enum RoundStatus {
    Open,
    /// @notice adding up the weights
    Totals,
    /// @notice adding up the shares, and finding projects above the cap
    Sharing,
    Matched,
    Cancelled
}

enum ProjectStatus {
    None,
    Accepted,
    Disqualified
}

// in the order in which it is read; only a view returns it
// solhint-disable-next-line gas-struct-packing
struct ProjectState {
    address recipient;
    uint40 heldUntil; // unix seconds, exclusive; 0 if payouts were never held
    ProjectStatus status;
    uint8 released; // milestones, once the result stands: the first at least
    uint8 paid; // milestones
    bool forfeited; // there will be no more
    bool capped;
}

/// @notice Donations that a contributor agreed to by signature.
struct Ballot {
    address contributor; // whose gifts they are, who signs
    uint40 deadline; // unix seconds, inclusive
    address payer; // whose money it is: the contributor's, or the sender's
    bytes32 attestation; // that makes the contributor eligible; not looked at if it already is
    uint256 nonce;
}

/// @notice An ERC-2612 permit by which the payer lets the round take tokens.
struct Permit {
    uint8 token;
    uint8 v;
    uint40 deadline;
    uint256 assets;
    bytes32 r;
    bytes32 s;
}

/// @title A round of quadratic funding
/// @notice People donate to projects, and a matching pool is shared among the projects by how many people gave how
/// much. For each project only S = Σ⌊√c⌋ and C = Σc count, where c is the total that one person gave to it, in units of
/// the round. Until the window ends, contributors can change or take back donations without a trace. Donations go to
/// the project in the token they were given in; the match is paid by milestones. What is not matched of the pool goes
/// back to its funders. What a project forfeits goes to the commons or to the funders, as the terms say.
///
/// Nobody can redirect a donation. A plain match is computed here. A posted match comes from the round's `results`, and is
/// only as sound as that contract: see `ITellerResults` for what a teller can do.
///
/// The reviewer accepts and disqualifies projects, releases or forfeits milestones,
/// and can propose another address for a project that lost its key, to which the old address can object. Compliance can hold a project's payouts for a limited time. A round can be cancelled until its result
/// stands; everything then returns to where it came from. Every state ends by itself: a milestone that nobody forfeited
/// is released at `payoutUntil`, a hold ends, and a posted result that failed lapses. Where a transaction is needed,
/// anyone can send it.
/// @dev Terms are in the clone's code; `IRoundFactory.termsOf` reads them. The round counts its assets itself, so
/// tokens sent here without a call change nothing until `fundPool(0)` or `returnPlainTransfer` moves them.
/// It refuses a token that delivers less than it should. If a token
/// changes balances by itself, only rounds that accept it are harmed: they pay what is owed first come, first served.
/// If a transfer is refused, the amount becomes owed and nobody else is affected.
///
/// Limits, refused beyond: c < 2^96 units, other tokens < 2^112 base units a donation, 2^24 contributors a project,
/// 2^16 accepted projects, a pool < 2^96. So S < 2^72, C < 2^120, and no product in the matching overflows.
///
/// A contributor can give to one project in the asset and in at most one other token.
interface IQuadraticRound is IPostedRound, IERC5267 {
    event ProjectApplied(address indexed applicant, bytes32 dossierHash, string uri);
    event ProjectAccepted(uint32 indexed projectId, address indexed recipient, bytes32 dossierHash, bytes32 reasonHash);
    event ProjectRejected(address indexed applicant, bytes32 dossierHash, bytes32 reasonHash);
    /// @param reasonHash 0 if the project left by itself
    event ProjectDisqualified(uint32 indexed projectId, bytes32 reasonHash);
    event RecipientProposed(uint32 indexed projectId, address indexed recipient, uint40 from, bytes32 reasonHash);
    event RecipientRejected(uint32 indexed projectId, address indexed by);
    event RecipientChanged(uint32 indexed projectId, address indexed recipient);
    event PersonRegistered(address indexed account, bytes32 indexed identity, bytes32 attestation);
    event PersonStruck(address indexed account, bytes32 attestation);
    /// @param gifts what is given from now on, one word each
    event Contributed(address indexed contributor, address indexed payer, Gift[] gifts);
    event ContributionRefunded(
        uint32 indexed projectId,
        address indexed contributor,
        address indexed to,
        uint8 token,
        uint256 assets
    );
    event BallotsVoided(address indexed contributor, uint256 nextNonce);
    event PoolFunded(address indexed funder, uint256 assets);
    event PoolRefunded(address indexed funder, uint256 assets);
    event TransferReturned(IERC20 indexed token, address indexed to, uint256 assets);
    event RoundCancelled(bytes32 reasonHash);
    event ProjectCapped(uint32 indexed projectId, uint256 capAssets);
    /// @param leftoverAssets what is not matched of the pool, for its funders
    event RoundMatched(uint256 matchedAssets, uint256 leftoverAssets, bytes32 resultRoot);
    event MilestoneReleased(uint32 indexed projectId, uint8 released, bytes32 evidenceHash);
    event MilestonesForfeited(uint32 indexed projectId, uint8 released, uint256 forfeitedAssets, bytes32 reasonHash);
    event PayoutsHeld(uint32 indexed projectId, uint40 until, bytes32 reasonHash);
    event HoldEnded(uint32 indexed projectId, bytes32 reasonHash);
    event ContributedPaid(uint32 indexed projectId, address indexed to, uint8 token, uint256 assets);
    event MatchPaid(uint32 indexed projectId, address indexed to, uint256 assets);
    event LeftoverPaid(uint256 assets);
    /// @notice A transfer was refused. The receiver can collect the amount later.
    event PaymentOwed(IERC20 indexed token, address indexed to, uint256 assets);
    event OwedPaid(IERC20 indexed token, address indexed from, address indexed to, uint256 assets);

    error Rounds_NotFactory(address caller);
    error Rounds_NotReviewer(address caller);
    error Rounds_NotRecipient(address recipient, address caller);
    error Rounds_NotPayer(address payer, address caller);
    error Rounds_TooEarly(uint256 from, uint256 timestamp);
    error Rounds_Closed(uint256 until, uint256 timestamp);
    error Rounds_WrongStatus(RoundStatus status);
    error Rounds_WrongVariant(MatchVariant variant);
    error Rounds_NoDossier();
    error Rounds_AlreadyApplied(address applicant);
    error Rounds_NotApplied(address applicant, bytes32 dossierHash);
    error Rounds_WrongProjectStatus(uint32 projectId, ProjectStatus status);
    error Rounds_TooManyProjects(uint256 most);
    error Rounds_TooManyContributors(uint256 most);
    error Rounds_NotRegistered(address account);
    error Rounds_IdentityTaken(bytes32 identity, address account);
    error Rounds_NotRevoked(address account, bytes32 attestation);
    error Rounds_NoGifts();
    error Rounds_MalformedGift(Gift gift);
    error Rounds_UnknownToken(uint256 token);
    error Rounds_SecondToken(uint32 projectId, uint256 token, uint256 present);
    error Rounds_TooLittle(uint256 token, uint256 assets);
    error Rounds_TooMuch(uint256 units, uint256 most);
    /// @notice Somebody else paid for this donation. Take it back first, then give your own.
    error Rounds_PaidByOther(uint32 projectId, address payer);
    error Rounds_TransferMismatch(uint256 assets, uint256 received);
    /// @notice The round would hold less of a token than it has to pay.
    error Rounds_Shortfall(IERC20 token, uint256 missingAssets);
    error Rounds_WrongNonce(uint256 nonce, uint256 expected);
    error Rounds_BallotExpired(uint256 deadline, uint256 timestamp);
    error Rounds_WrongSignature(address contributor);
    error Rounds_NothingToRefund(uint32 projectId, address contributor, uint256 token);
    error Rounds_NotRefundable(uint32 projectId, address contributor);
    error Rounds_NothingToPay();
    error Rounds_NotOverCap(uint32 projectId, uint256 matchedAssets, uint256 capAssets);
    error Rounds_MoreThanPool(uint256 matchedAssets, uint256 poolAssets);
    error Rounds_OtherProject(uint256 projectId, uint256 proven);
    error Rounds_NotFailed();
    error Rounds_NoMilestoneLeft(uint32 projectId);
    error Rounds_Held(uint32 projectId, uint256 until);
    error Rounds_AlreadyHeld(uint32 projectId);
    error Rounds_HoldOutOfRange(uint256 until, uint256 most);
    error Rounds_NotHeld(uint32 projectId);
    /// @notice Another recipient was proposed. Until it accepts or is rejected, only the present one can collect.
    error Rounds_RecipientChanging(uint32 projectId);

    // —— projects ——

    /// @notice Applies with a project, until `applyUntil`. The caller is the one who will be paid. An account applies
    /// once, and again only if it was rejected.
    function applyAsProject(bytes32 dossierHash, string calldata uri) external;

    /// @notice Accepts or rejects an application, until contributions begin. Only the reviewer can call.
    /// @param dossierHash hash of the dossier that was reviewed
    /// @return projectId counted from 0 in the order of acceptance; also 0 if not accepted
    function review(
        address applicant,
        bytes32 dossierHash,
        bool accepted,
        bytes32 reasonHash
    ) external returns (uint32 projectId);

    /// @notice Removes a project, until `reviewUntil`. Only the reviewer can call. Its donations go back to those who
    /// gave them.
    function disqualify(uint32 projectId, bytes32 reasonHash) external;

    /// @notice Takes the caller's project out of the round, until `reviewUntil`, with the same effect. Only its recipient
    /// can call.
    function leaveRound(uint32 projectId) external;

    /// @notice Proposes another address to be paid for a project, whose own is lost. Only the reviewer can call. The new
    /// address can accept after 30 days. Until then, only the present recipient can collect.
    function proposeRecipient(uint32 projectId, address recipient, bytes32 reasonHash) external;

    /// @notice Ends such a proposal. Only the present recipient and the reviewer can call.
    function endRecipientProposal(uint32 projectId) external;

    /// @notice Makes the caller the recipient of all payments still to come. Only the proposed address can call, after
    /// 30 days.
    function acceptRecipient(uint32 projectId) external;

    // —— contributions ——

    /// @notice Registers the caller as the person whom the attestation names, for this round. A person has one account,
    /// which is not that of a project.
    /// A person who has lost her account registers a new one, once the attester has revoked the old one's attestation.
    /// The old account is removed, and its donations become the new one's. Their payer stays: what is taken back of
    /// them is owed to the account that paid.
    /// From `contributeUntil` on, the same as `renewAttestation` for the caller.
    function register(bytes32 attestation) external;

    /// @notice Gives an account of this round a new attestation of the same person in place of a revoked one, until
    /// `reviewUntil`. Anyone can call. The account's donations then stay, also if it was removed before.
    /// An account that calls for itself can also take over from the person's lost account, as in `register`.
    function renewAttestation(address account, bytes32 attestation) external;

    /// @notice Sets what the caller gives, until the window ends. The caller pays the difference if it is more than
    /// before, or gets it back if it is less.
    /// @param attestation ignored if the caller is registered
    function contribute(bytes32 attestation, Gift[] calldata gifts) external;

    /// @notice Like `contribute`, with permits instead of approvals. A permit that somebody else has already used
    /// causes no failure.
    function contributeWithPermit(bytes32 attestation, Gift[] calldata gifts, Permit[] calldata permits) external;

    /// @notice Like `contribute`, for somebody who signed the donations (EIP-712; ECDSA or ERC-1271). If the
    /// contributor pays, anyone can submit the ballot. Another payer must submit it itself. The donations then count as
    /// the contributor's, but refunds and whatever is taken back go to the payer.
    function contributeFor(
        Ballot calldata ballot,
        Gift[] calldata gifts,
        Permit[] calldata permits,
        bytes calldata signature
    ) external;

    /// @notice Invalidates the caller's ballots that use the present nonce.
    function voidBallots() external;

    /// @notice Removes an account whose attestation was revoked. Anyone can call. The account can register again with a
    /// new attestation for the same person. It has half the time of the review for that before its donations can be
    /// returned, so a removal in the second half of the review has no effect on them.
    function strike(address account) external;

    /// @notice Returns a donation to where it came from. Anyone can call, if the round is cancelled, the project
    /// disqualified, or, from `refundableFrom` until `reviewUntil`, the contributor's account removed.
    function refund(uint32 projectId, address contributor, uint8 token) external;

    // —— the pool ——

    /// @notice Pays into the matching pool, until `reviewUntil`. Anyone can call.
    /// @param assets 0 adds what was sent to the round by a plain transfer. The round itself is then the funder, so what is
    /// not matched of it can be returned by `returnPlainTransfer`. From `payoutUntil` on, 0 sends it to the commons instead.
    function fundPool(uint256 assets) external;

    /// @notice Returns a funder's part of the pool: all of it if the round is cancelled; once the result stands, the part
    /// of what is not matched that the funder paid of the pool. Anyone can call. Each refund is rounded down, and the last
    /// funder to be refunded gets the units that remain. If forfeits go to the funders, call it again after each forfeit.
    function refundPool(address funder) external;

    /// @notice Returns tokens that came by a plain transfer: any token, at any time. Only the reviewer can call, because a
    /// contract cannot see who sent them. It reverts if the round could then not pay all that it has to. (Rounds of the
    /// first three releases do not have this function.)
    function returnPlainTransfer(IERC20 token, address to, uint256 assets) external;

    // —— matching ——

    /// @notice Calculates the matching for so many more projects, from `reviewUntil` until the result stands. Anyone
    /// can call. The result does not depend on who calls when, or in which order projects above the cap are found: see
    /// the README.
    /// @return done whether the result stands
    function tally(uint256 projects) external returns (bool done);

    /// @notice Names projects above the cap while shares are added up, which saves passes. Anyone can call. It works
    /// best with the heaviest first.
    function freeze(uint32[] calldata projectIds) external;

    /// @notice Applies the final posted result to a round whose result is posted. Anyone can call.
    function adoptResult() external;

    /// @notice Ends the matching if nobody can post a result any more: nothing is matched, and the pool is left over.
    /// Anyone can call.
    function lapse() external;

    // —— payouts, all pushed by anyone to the recipient, or by the recipient to anyone ——

    /// @notice Pays a project the donations in one token, once the result stands.
    function collectContributed(uint32 projectId, uint8 token, address to) external returns (uint256 assets);

    /// @notice Pays a project what is due of its match.
    /// @param leaf the project's line of the result; `path` leads from there to its root. Both are ignored unless the
    /// result is posted.
    function collectMatch(
        uint32 projectId,
        address to,
        MatchLeaf calldata leaf,
        bytes32[] calldata path
    ) external returns (uint256 assets);

    /// @notice Records that the next milestone is reached, once the result stands. Only the reviewer can call.
    function release(uint32 projectId, bytes32 evidenceHash) external;

    /// @notice Forfeits what is not released of a project's match, until `payoutUntil`. It then goes where the terms say. Only
    /// the reviewer can call.
    /// @param leaf and `path`: as in `collectMatch`
    function forfeit(
        uint32 projectId,
        MatchLeaf calldata leaf,
        bytes32[] calldata path,
        bytes32 reasonHash
    ) external returns (uint256 assets);

    /// @notice Sends what was forfeited to the commons.
    function sendLeftover() external returns (uint256 assets);

    /// @notice Sends an amount whose earlier transfer was refused.
    function collectOwed(IERC20 token, address from, address to) external returns (uint256 assets);

    // —— by the factory, for whoever has the role ——

    /// @notice Cancels the round, until the result stands.
    function cancel(bytes32 reasonHash) external;

    /// @notice Holds the payouts of a project, once, for at most 30 days. Afterwards they go to the same recipient.
    function hold(uint32 projectId, uint40 until, bytes32 reasonHash) external;

    function endHold(uint32 projectId, bytes32 reasonHash) external;

    // —— views ——

    function phase() external view returns (Phase);

    function status() external view returns (RoundStatus);

    /// @notice Whether contributions, projects and the pool can no longer change.
    function isFrozen() external view returns (bool);

    /// @notice Returns what a contributor gives to a project in one token, and who paid it. (`contributionOf` has the
    /// total, in units.)
    function giftOf(
        uint32 projectId,
        address contributor,
        uint8 token
    ) external view returns (uint256 assets, address payer);

    /// @return sqrtSum S
    /// @return contributed C, in units of the round
    /// @return contributors with a contribution above 0
    function tallyOf(
        uint32 projectId
    ) external view returns (uint256 sqrtSum, uint256 contributed, uint256 contributors);

    function projectOf(uint32 projectId) external view returns (ProjectState memory);

    /// @notice Returns the dossier of an application that is not reviewed yet, or 0.
    function dossierOf(address applicant) external view returns (bytes32 dossierHash);

    /// @notice Returns a project's match, once the result stands. Not available if the result is posted.
    function matchedOf(uint32 projectId) external view returns (uint256 matchedAssets);

    /// @notice Returns the donations in one token that go to a project.
    function contributedAssetsOf(uint32 projectId, uint8 token) external view returns (uint256 assets);

    function poolAssets() external view returns (uint256);

    /// @notice Returns what a funder paid into the pool, or 0 after its refund, unless forfeits can still bring it more.
    function fundedBy(address funder) external view returns (uint256 assets);

    /// @notice Returns what is still to be refunded to the funders, unmatched or forfeited; 0 before the result stands. (Rounds of
    /// the first release do not have this function: there it goes to the commons, with `sendLeftover`.)
    function unmatched() external view returns (uint256);

    /// @notice Returns what `refundPool` would pay a funder now.
    function refundablePool(address funder) external view returns (uint256 assets);

    /// @return root of a posted result; otherwise 0
    /// @return unpaidAssets matches that are still to be paid or forfeited
    /// @return leftoverAssets forfeited by projects, and still to be sent to the commons
    function result() external view returns (bytes32 root, uint256 unpaidAssets, uint256 leftoverAssets);

    function owedOf(IERC20 token, address to) external view returns (uint256 assets);

    /// @notice Returns the attestation an account registered with, or 0 if it is not registered.
    function attestationOf(address account) external view returns (bytes32);

    /// @notice Returns from when the donations of a removed account can be returned, in unix seconds.
    function refundableFrom(address account) external view returns (uint256);

    /// @notice Returns the account that stands for a person in this round. It changes only as `register` says.
    function accountOf(bytes32 identity) external view returns (address);

    function nonceOf(address contributor) external view returns (uint256);

    /// @notice Returns the digest that a contributor signs.
    function ballotDigest(Ballot calldata ballot, Gift[] calldata gifts) external view returns (bytes32);

    function asset() external view returns (IERC20);

    function variant() external view returns (MatchVariant);
}
