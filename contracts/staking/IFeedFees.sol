// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {AepId, AnchorState, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {Pack} from "../evidence/IWindowHistory.sol";
import {SignedReport} from "./IOperatorBonds.sol";

/// @notice Number of a budget, from 1.
type BudgetId is uint64;

/// @notice A sponsor's budget for one feed. A cover's budget has no feed and no period, and the commons as its sponsor.
struct Budget {
    // slot 0
    FeedId feedId;
    // slot 1: 20 + 5 + 5 bytes
    address sponsor;
    uint40 startsAt; // unix seconds; pays for windows that end from then on
    uint40 periodSeconds; // pays for one window in each period
    // slot 2: 20 + 5 bytes
    IERC20 asset;
    uint40 endsAt; // unix seconds; pays for windows that end until then; type(uint40).max until notice is given
    // slot 3: 16 + 16 bytes
    uint128 feeAssets; // for each paid window
    uint128 assets; // not spent yet
}

/// @title Fees for the operators who sign a feed
/// @notice A sponsor deposits a budget for a feed, with a fee for each window. When the evidence of a window is final or upheld,
/// anyone can have the fee paid: a fixed share goes to the commons, and the operators who signed share the rest equally. A feed can
/// have several budgets, each with its own sponsor, token and terms. Each of them pays.
///
/// A budget pays for at most one window in each period. Periods are counted from the day the budget was opened, and a window belongs to
/// the period in which it ends. The period should be as long as the time between two windows of the feed; for calendar months, 28 days.
///
/// A pool pays operators by naming this contract in a premium share. What that share earns from a cover becomes a budget, which pays the
/// same fee for each pack that counts for the cover.
///
/// Fees are credited, then withdrawn. Anyone can withdraw for an operator or for the commons.
/// @dev The token must transfer exactly what it is asked to, and balances must not change by themselves. A bad token harms only
/// those who are paid in it. Nobody has a special role here.
interface IFeedFees {
    event BudgetOpened(
        BudgetId indexed budgetId,
        FeedId indexed feedId,
        address indexed sponsor,
        IERC20 asset,
        uint128 feeAssets,
        uint40 periodSeconds
    );
    /// @param counted the packs that it pays for. One that counts in several parts of a basket is there as often
    event CoverBudgetOpened(
        BudgetId indexed budgetId,
        address indexed pools,
        uint256 indexed coverId,
        IERC20 asset,
        uint128 assets,
        AepId[] counted
    );
    event BudgetFunded(BudgetId indexed budgetId, address indexed payer, uint128 assets);
    event BudgetNoticeGiven(BudgetId indexed budgetId, uint40 endsAt, uint40 freeAt);
    event BudgetReturned(BudgetId indexed budgetId, address indexed sponsor, uint128 assets);
    /// @param operatorAssets for each operator
    event FeePaid(
        BudgetId indexed budgetId,
        AepId indexed aepId,
        address[] operators,
        uint256 operatorAssets,
        uint256 commonsAssets
    );
    event FeesWithdrawn(IERC20 indexed asset, address indexed account, uint256 assets);

    error Fees_ShareAboveOne(uint256 commonsBps);
    error Fees_OutOfRange(uint256 feeAssets, uint256 periodSeconds);
    /// @notice The token transferred another amount than it was asked to.
    error Fees_TransferMismatch(IERC20 asset, uint256 assets, uint256 received);
    /// @notice The budget does not exist, or its sponsor has given notice.
    error Fees_NotOpen(BudgetId budgetId);
    error Fees_NotSponsor(BudgetId budgetId, address sponsor);
    error Fees_NotFree(BudgetId budgetId, uint256 freeAt);
    error Fees_NothingLeft(BudgetId budgetId);
    /// @notice The registry has anchored this pack with another report.
    error Fees_NotAnchored(AepId aepId);
    error Fees_NotFinal(AepId aepId, AnchorState state);
    error Fees_OtherFeed(BudgetId budgetId, FeedId feedId);
    /// @notice The window ended before the budget was opened, or after it ended.
    error Fees_NotCovered(BudgetId budgetId, uint256 windowEndsAt);
    /// @notice The budget has paid for this window, or for another one that ended in the same period.
    error Fees_AlreadyPaid(BudgetId budgetId, uint256 period);
    error Fees_BudgetSpent(BudgetId budgetId, uint256 assets, uint256 feeAssets);
    /// @notice The report names a committee that was not in force when the report was anchored.
    error Fees_OtherCommittee(uint32 configVersion);
    error Fees_QuorumMissed(uint256 signers, uint256 quorum);
    error Fees_WrongSigner(address signer, address operator);
    /// @notice No bonds of this registry compensate this book.
    error Fees_UnknownBook(address book);
    /// @notice The cover is open, or has earned nothing for this contract.
    error Fees_NoPremium(uint256 coverId);
    error Fees_AlreadyOpen(BudgetId budgetId);
    /// @notice The list is not the one of the budget's `CoverBudgetOpened`.
    error Fees_WrongList(BudgetId budgetId);
    /// @notice The pack does not count for the cover, or was paid for.
    error Fees_NotCounted(BudgetId budgetId, AepId aepId);
    error Fees_NothingDue(IERC20 asset, address account);

    /// @notice Opens a budget. The caller is its sponsor and pays `assets`, which must be approved.
    /// @param feeAssets the fee for one window, above 0, with the share of the commons
    /// @param periodSeconds 1 second to 366 days
    function open(
        FeedId feedId,
        IERC20 asset,
        uint128 feeAssets,
        uint40 periodSeconds,
        uint128 assets
    ) external returns (BudgetId budgetId);

    /// @notice Turns this contract's share of a closed cover's premium into a budget. Anyone can call, once. What is not claimed within
    /// `settleSeconds` goes to the commons, by `takeBack`.
    /// @param book the PoolCompensation of the cover's pools
    /// @param packs the cover's full history
    function openForCover(address book, uint256 coverId, Pack[] calldata packs) external returns (BudgetId budgetId);

    /// @notice As `pay`, from a cover's budget. For `isPaid`, a pack's period is its place in `counted`.
    function payForCover(BudgetId budgetId, AepId[] calldata counted, SignedReport[] calldata reports) external;

    /// @notice Returns 0 until the cover's budget is opened. Earlier contracts lack this function, and must get no premium share.
    function coverBudget(address pools, uint256 coverId) external view returns (BudgetId);

    /// @notice Adds to a budget. Anyone can. What is not spent goes to the sponsor in the end.
    function fund(BudgetId budgetId, uint128 assets) external;

    /// @notice Ends a budget one period from now. Only its sponsor can call.
    function giveNotice(BudgetId budgetId) external;

    /// @notice Returns to the sponsor what was not spent, `settleSeconds` after the budget's end. Anyone can call.
    function takeBack(BudgetId budgetId) external returns (uint128 assets);

    /// @notice Pays the fee for the window of an anchored report. Anyone can call.
    /// @param report with the header as it was anchored, and the signatures of exactly a quorum in the order of its `signers`
    /// bits. What follows the signatures is ignored, so those passed to `IEvidenceRegistry.anchor` can be used as they are.
    /// The signers need not be those of the anchor: the first quorum of the committee that is presented is paid.
    function pay(BudgetId budgetId, SignedReport calldata report) external;

    /// @notice Sends an operator the fees credited in this token, or deposits those of the commons. Anyone can call.
    function withdraw(IERC20 asset, address account) external returns (uint256 assets);

    function budgetOf(BudgetId budgetId) external view returns (Budget memory);

    /// @notice Whether a budget has paid for a window that ended in this period, counted from 0.
    function isPaid(BudgetId budgetId, uint256 period) external view returns (bool);

    /// @notice Returns the fees credited to an operator, or to the commons by its address, and not withdrawn yet.
    function dueOf(IERC20 asset, address account) external view returns (uint256 assets);

    /// @notice The share of the commons in each fee, in parts of 10,000. What does not divide equally goes there too.
    function commonsBps() external view returns (uint256);

    /// @notice Seconds from the end of a budget until it can be taken back: time for the last windows to be anchored, disputed and
    /// paid.
    function settleSeconds() external view returns (uint40);
}
