// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {AepId, FeedId, IEvidenceRegistry} from "../../evidence/IEvidenceRegistry.sol";
import {ICommonsCompensation} from "./ICommonsCompensation.sol";
import {ICommonsInflow, InflowSource} from "./ICommonsInflow.sol";
import {Milestone} from "./Milestone.sol";

/// @notice Derived from who awarded, the decision and its part, so no decision can award the same part twice:
/// `keccak256(awarder ‖ decision ‖ part)`. For compensation: `keccak256(awarder ‖ origin ‖ asset ‖ to)`. Each field is
/// one word.
type AwardId is bytes32;

enum AwardKind {
    Grant, // all at once
    Stream, // vests, linearly, with a cliff
    Milestone, // all at once, when evidence shows it
    Compensation // all at once, to somebody who was wronged
}

/// @notice How the income from one source is divided.
struct Share {
    uint16 keptBps; // stays in the commons
    address beneficiary; // may fetch the rest; nobody where all stays
}

/// @notice Settings of an asset. What lets more out has to be announced in advance.
enum Setting {
    GrantLimit, // what grants, streams and milestones may award in any 30 days
    CompensationLimit, // what compensation may, in any 30 days
    Floor // what grants, streams and milestones leave for compensation
}

/// @dev Used only as calldata.
// solhint-disable-next-line gas-struct-packing
struct AwardTerms {
    bytes32 decision; // see `ICommonsFund`
    uint32 part; // of the decision, where it makes several awards
    IERC20 asset;
    address to;
    uint128 assets;
}

// The linter takes an AwardKind and an IERC20 for whole words; they are 1 and 20 bytes.
// solhint-disable-next-line gas-struct-packing
struct Award {
    // slot 0: 20 + 5 + 5 + 1 + 1 = 32 bytes
    address to;
    uint40 startAt; // of a stream; of others when they were awarded
    uint40 endAt; // a stream: all has vested; a milestone: its deadline, then when it was released; others: awarded last
    AwardKind kind;
    bool isAwaiting; // evidence
    // slot 1: 20 + 5 bytes
    IERC20 asset;
    uint40 cliffAt; // of a stream
    // slot 2: 16 + 16 bytes
    uint128 assets; // less what was taken back
    uint128 paid; // <= assets
    // slot 3
    bytes32 decision;
}

/// @notice The account of one asset. The fund counts `held + due` as its own. Anything else in its balance belongs to
/// nobody yet.
struct Book {
    // slot 0: 16 + 16 bytes
    uint128 held; // by the commons
    uint128 due; // to beneficiaries
    // slot 1: 16 + 16 bytes
    uint128 awarded; // and not yet paid; <= held
    uint128 paid; // to those awarded, ever
}

/// @notice Total income from one source in one asset.
struct Income {
    // slot 0: 16 + 16 bytes
    uint128 kept;
    uint128 passed; // to its beneficiary
    // slot 1
    uint128 fetched; // of that, already; <= passed
}

/// @title The commons: collects shares of income by rule, and spends them by decision
/// @notice The commons keep a fixed share of each income, rounded up; the rest is for the source's beneficiary to
/// fetch. Shares and beneficiaries are part of the code, so nobody can change them, for past or future income. For
/// another share, deploy another fund and have payers use it.
///
/// Assets leave the commons only through *awards*. An award is reserved in full when it is made, and pays only the
/// recipient it names. It can be taken back only while it has not vested (streams) or after its time (the deadline of a
/// milestone, or three years in which nobody collected it). So whatever is awarded is always there.
///
/// Each award names the *decision* that it rests on: the decision id of the NVM; or keccak256 of the description of a
/// rail's proposal, which its governor logged, because a proposal cannot name its own id; or for compensation, the
/// case. If the proposal rests on other things, such as an AEP, it cites them itself.
///
/// Grants must keep within a limit for any 30 days, and leave the floor untouched. Compensation has a limit of its own,
/// and can use the floor. Limits count when assets are awarded, not when they are collected, so no recipient has to
/// wait for another. If compensation was cut, the case can ask again, for the same award and up to the amount it first
/// asked for; the commons do not owe it. Limits are zero until others are announced, and rise two weeks after the
/// announcement. A lower limit holds at once, so that awards can be stopped.
/// @dev Assumes that assets transfer exact amounts, and refuses a deposit that does not. If an asset's balances shrink
/// by themselves, or it charges the sender more, the fund may be unable to pay all awards in it; it then pays first
/// come, first served, and awards nothing more in it. Other assets are not affected. There is no pause, on purpose. To
/// stop awards, revoke their role. Stopping deposits or payments would only make people miss deadlines who did nothing
/// wrong. INV-COM-1 … 9.
interface ICommonsFund is ICommonsInflow, ICommonsCompensation {
    event ShareFixed(InflowSource indexed source, uint16 keptBps, address indexed beneficiary);
    /// @param from the zero address if the assets were found in the balance
    event IncomeTaken(
        IERC20 indexed asset,
        InflowSource indexed source,
        address indexed from,
        uint256 keptAssets,
        uint256 passedAssets,
        bytes32 origin
    );
    event IncomeFetched(IERC20 indexed asset, InflowSource indexed source, address indexed to, uint256 assets);
    event AwardMade(
        AwardId indexed awardId,
        bytes32 indexed decision,
        address indexed to,
        AwardKind kind,
        IERC20 asset,
        uint256 assets,
        address awarder,
        uint32 part
    );
    event StreamMade(AwardId indexed awardId, uint40 startAt, uint40 cliffAt, uint40 endAt);
    event MilestoneMade(
        AwardId indexed awardId,
        FeedId indexed feedId,
        int64 threshold,
        bool atLeast,
        uint40 from,
        uint40 to,
        uint8 minEql,
        uint40 deadline
    );
    /// @notice Not all requested compensation was awarded, because the fund had too little, the limit of 30 days was
    /// reached, or the case has already received it. The commons do not owe the rest.
    event CompensationCut(
        bytes32 indexed origin,
        address indexed to,
        IERC20 asset,
        uint256 askedAssets,
        uint256 awardedAssets
    );
    /// @notice A case received more of the compensation that it first asked for.
    event CompensationRaised(AwardId indexed awardId, uint256 addedAssets);
    event MilestoneReleased(AwardId indexed awardId, AepId indexed aepId, address indexed carrier);
    event StreamRevoked(AwardId indexed awardId, bytes32 indexed decision, uint256 returnedAssets);
    event AwardLapsed(AwardId indexed awardId, uint256 returnedAssets);
    event AwardRedirected(AwardId indexed awardId, address indexed from, address indexed to);
    /// @param decision what the award rests on
    event AwardPaid(
        AwardId indexed awardId,
        address indexed to,
        bytes32 indexed decision,
        IERC20 asset,
        uint256 assets
    );
    event SettingAnnounced(
        IERC20 indexed asset,
        Setting indexed setting,
        uint256 assets,
        uint40 from,
        bytes32 decision
    );

    error Commons_ShareAboveOne(InflowSource source, uint256 keptBps);
    /// @notice There must be a beneficiary if something is left for it, and none otherwise.
    error Commons_BeneficiaryMismatch(InflowSource source, uint256 keptBps, address beneficiary);
    error Commons_TransferMismatch(IERC20 asset, uint256 assets, uint256 receivedAssets);
    error Commons_NothingFound(IERC20 asset);
    error Commons_NothingDue(IERC20 asset, InflowSource source);
    error Commons_NoDecision();
    error Commons_NoAssets();
    error Commons_BadRecipient(address to);
    error Commons_AlreadyAwarded(AwardId awardId);
    error Commons_NotFree(IERC20 asset, uint256 assets, uint256 freeAssets);
    error Commons_OverLimit(IERC20 asset, uint256 assets, uint256 leftAssets);
    error Commons_BadSchedule(uint256 startAt, uint256 cliffAt, uint256 endAt);
    error Commons_EndOutOfRange(uint256 endAt, uint256 least, uint256 most);
    error Commons_UnknownAward(AwardId awardId);
    error Commons_NotAwaiting(AwardId awardId);
    error Commons_TooLate(AwardId awardId, uint256 deadline);
    error Commons_NotAStream(AwardId awardId, AwardKind kind);
    error Commons_NothingUnvested(AwardId awardId);
    error Commons_NotLapsed(AwardId awardId, uint256 lapsesAt);
    error Commons_NothingLeft(AwardId awardId);
    error Commons_NothingToCollect(AwardId awardId);
    error Commons_NotRecipient(AwardId awardId, address caller);
    error Commons_SignatureExpired(uint256 deadline);
    error Commons_BadSignature(AwardId awardId, address signer);

    // —— income ——————————————————————————————————————————————————————————————————————————————————————————————

    /// @notice Counts assets that arrived without a deposit as a gift. Anyone can call.
    function take(IERC20 asset) external returns (uint256 assets);

    /// @notice Pays a source's beneficiary its part of the income. Anyone can call.
    function fetch(IERC20 asset, InflowSource source) external returns (uint256 assets);

    // —— awards ——————————————————————————————————————————————————————————————————————————————————————————————

    /// @notice Awards assets that can be collected at once. GRANTING role.
    function grant(AwardTerms calldata terms) external returns (AwardId awardId);

    /// @notice Awards assets that vest linearly from `startAt` to `endAt`, but nothing before `cliffAt`. GRANTING role.
    /// @param endAt after now and within five years
    function stream(
        AwardTerms calldata terms,
        uint40 startAt,
        uint40 cliffAt,
        uint40 endAt
    ) external returns (AwardId awardId);

    /// @notice Awards assets that can be collected once evidence shows that a milestone was reached. GRANTING role.
    /// Nobody can take them back before the deadline.
    /// @param deadline unix seconds, exclusive: within five years, and at least 180 days after the end of the
    /// milestone's window, so that no dispute can make good evidence late
    function pledge(
        AwardTerms calldata terms,
        Milestone calldata milestone,
        uint40 deadline
    ) external returns (AwardId awardId);

    /// @notice Releases the pledge for a milestone, on evidence that it was reached. Anyone can call, once, before the
    /// deadline.
    /// @dev The errors are Milestone_… of `MilestoneLib`.
    function release(AwardId awardId, AepId aepId) external;

    /// @notice Takes back the part of a stream that has not vested yet. REVOKING role. The rest stays the recipient's.
    function revoke(AwardId awardId, bytes32 decision) external returns (uint256 returnedAssets);

    /// @notice Pays the recipient what can be collected of an award now. Anyone can call.
    function collect(AwardId awardId) external returns (uint256 assets);

    /// @notice Names another recipient for everything that is not collected yet. Only the recipient can call.
    function redirect(AwardId awardId, address to) external;

    /// @notice Like `redirect`, by the recipient's signature (EIP-712 or ERC-1271), domain ("Nexus Commons", "1",
    /// chainid, this):
    /// `Redirect(bytes32 awardId,address to,uint256 nonce,uint256 deadline)`, with the recipient's next nonce.
    /// @param deadline unix seconds, inclusive
    function redirectFor(AwardId awardId, address to, uint256 deadline, bytes calldata signature) external;

    /// @notice Takes back a pledge after its deadline, or what nobody collected for three years. Anyone can call.
    function lapse(AwardId awardId) external returns (uint256 returnedAssets);

    /// @notice Announces a new limit or floor for an asset, in force two weeks from now; a lower limit is in force at
    /// once. BUDGETING role. Replaces a change that was announced and is not in force yet.
    function announce(IERC20 asset, Setting setting, uint104 assets, bytes32 decision) external;

    // —— views ———————————————————————————————————————————————————————————————————————————————————————————————

    function registry() external view returns (IEvidenceRegistry);

    function shareOf(InflowSource source) external view returns (uint16 keptBps, address beneficiary);

    function bookOf(IERC20 asset) external view returns (Book memory);

    /// @notice Whether awarded ≤ held assets, and counted assets ≤ the balance. The constitution has a condition that
    /// checks this.
    function coversAwards(IERC20 asset) external view returns (bool);

    function incomeOf(IERC20 asset, InflowSource source) external view returns (Income memory);

    /// @dev Reverts with Commons_UnknownAward, like all functions that take an award.
    function awardOf(AwardId awardId) external view returns (Award memory);

    /// @dev Empty if the award is not for a milestone.
    function milestoneOf(AwardId awardId) external view returns (Milestone memory);

    /// @notice Returns what `collect` would pay now.
    function collectableAssets(AwardId awardId) external view returns (uint256);

    /// @notice Returns from when on `lapse` can take back what is left.
    function lapsesAt(AwardId awardId) external view returns (uint256);

    /// @notice Returns the assets that are held and not awarded, as far as the balance covers them. Compensation can
    /// never be more.
    function freeAssets(IERC20 asset) external view returns (uint256);

    /// @notice Returns the most that can be granted, streamed or pledged now: free assets above the floor, within the
    /// limit.
    function grantableAssets(IERC20 asset) external view returns (uint256);

    /// @notice Returns the most that compensation can be now: free assets, within its limit.
    function compensableAssets(IERC20 asset) external view returns (uint256);

    /// @param nextAt unix seconds; if it is in the past, `next` is in force
    function settingOf(
        IERC20 asset,
        Setting setting
    ) external view returns (uint256 current, uint256 next, uint40 nextAt);

    /// @notice Returns what was awarded under a limit in the last 30 days. An award made exactly 30 days ago no longer
    /// counts.
    function awardedLately(IERC20 asset, Setting limit) external view returns (uint256);

    function awardIdOf(address awarder, bytes32 decision, uint32 part) external pure returns (AwardId);

    function compensationIdOf(
        address awarder,
        bytes32 origin,
        IERC20 asset,
        address to
    ) external pure returns (AwardId);
}
