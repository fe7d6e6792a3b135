// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";
import {IERC165} from "@openzeppelin/contracts/utils/introspection/IERC165.sol";

import {IERC7540Operator, IERC7540Redeem} from "../interfaces/IERC7540.sol";
import {IERC7575Share} from "../interfaces/IERC7575.sol";

/// @title A pool of capital that backs policies
/// @notice Deposits follow ERC-4626. Redemption follows ERC-7540: request, wait for the notice period, claim at the
/// price of that time. The pool counts its own assets; tokens sent to it directly belong to nobody. held = free +
/// locked + unearned + owed; totalAssets = free + locked.
///
/// Redemption is first come, first served. Requested shares stay in the supply and share profits and losses until they
/// are claimed. A request is claimable once its notice has passed and free capital reaches its place in the queue.
/// While some capital is exposed to open evidence, the same proportion of the request has to wait. While the policy
/// book is paused, nothing can be claimed, and every notice is extended by the pauses since the request. So nobody can
/// leave while policies cannot be settled.
///
/// A claimable request has to be claimed. Otherwise it would block the requests behind it when free capital does not
/// reach further, and its owner could leave at any moment. So anyone can warn its controller. If it is still claimable
/// after another notice period, anyone can move it to the end of the queue, with a new notice. The pool never sends
/// assets unasked.
/// @dev Assumes an asset that transfers exact amounts and never changes balances by itself. A transfer that delivers
/// less to the pool reverts. Do not list assets whose balances shrink by themselves: the last to leave would bear the
/// whole loss. Only the policy book can call the functions below the line, and the pool trusts it.
interface IRiskPool is IERC4626, IERC7540Operator, IERC7540Redeem, IERC7575Share, IERC165 {
    event CapacityLocked(uint256 indexed policyId, uint256 mostAssets, uint256 premiumAssets);
    event CapacityReleased(uint256 indexed policyId, uint256 releasedAssets, uint256 earnedAssets);
    /// @param owed whether the transfer failed and the assets wait for `withdrawOwed`
    event PayoutSettled(uint256 indexed policyId, address indexed to, uint256 paidAssets, bool owed);
    event PaymentRefunded(uint256 indexed policyId, uint256 assets);
    event OwedWithdrawn(address indexed to, uint256 assets);
    /// @param overdueAt on a clock that stops during pauses: block time less the book's `allPausedSeconds`
    event RequestWarned(uint256 indexed requestId, address indexed controller, uint40 overdueAt);
    /// @param shares what was left of the request; all of it has to wait again
    event RequestRequeued(uint256 indexed requestId, address indexed controller, uint256 shares);
    event UnderwriterSet(address indexed underwriter, bool enabled);
    event ExposureChanged(uint256 indexed policyId, uint256 exposedAssets);

    error Pools_NotBook(address caller);
    error Pools_NotUnderwriter(address account);
    error Pools_NoReportingLag();
    error Pools_Insolvent(uint256 neededAssets, uint256 capacityAssets);
    error Pools_TransferMismatch(uint256 expected, uint256 received);
    error Pools_NotOperator(address controller, address caller);
    error Pools_ZeroShares();
    error Pools_TooManyRequests(address controller, uint256 most);
    error Pools_NothingOwed(address to);
    error Pools_NothingClaimable(uint256 requestId);
    error Pools_AlreadyWarned(uint256 requestId, uint256 overdueAt);
    error Pools_NotOverdue(uint256 requestId, uint256 overdueAt, uint256 time);
    /// @notice ERC-7540: an asynchronous redemption has no price before its claim.
    error Pools_Synchronous();

    function book() external view returns (address);

    function freeAssets() external view returns (uint256);

    /// @notice The assets that a new policy can lock: free capital that no open redemption request has asked for.
    function capacityAssets() external view returns (uint256);

    function lockedAssets() external view returns (uint256);

    function unearnedAssets() external view returns (uint256);

    /// @notice Locked capital under evidence that is not yet final. The same proportion of every redemption has to
    /// wait.
    function exposedAssets() external view returns (uint256);

    /// @notice Payouts whose transfer failed. `withdrawOwed` sends them again.
    function owedAssets() external view returns (uint256);

    /// @notice free + locked + unearned + owed; never more than the pool's balance of the asset.
    function heldAssets() external view returns (uint256);

    /// @notice Whether locked ≤ total assets and held assets ≤ the balance. The constitution has a condition that
    /// checks this.
    function isSolvent() external view returns (bool);

    function owedOf(address to) external view returns (uint256);

    /// @notice Sends `to` what it is owed. Anyone can call.
    function withdrawOwed(address to) external returns (uint256 assets);

    /// @notice Gives the pool back what it paid too much for a policy. Takes the assets from the caller.
    function refund(uint256 policyId, uint256 assets) external;

    /// @notice The notice period: seconds from a redemption request until it can be claimed, pauses not counted. It is
    /// the pool's reporting lag plus the registry's challenge window.
    function noticeSeconds() external view returns (uint40);

    /// @notice Requested shares of all controllers that are not claimed yet.
    function queuedShares() external view returns (uint256);

    /// @notice Returns the ids of a controller's requests that are not fully claimed, at most 8.
    function requestsOf(address controller) external view returns (uint256[] memory requestIds);

    /// @notice Gives the controller of a claimable request `noticeSeconds` to claim, pauses not counted. Anyone can
    /// call. The controller answers the warning by claiming, at any one time, all that is claimable then.
    function warn(uint256 requestId) external;

    /// @notice Moves the rest of a claimable request to the end of the queue, with a new notice, if its controller did
    /// not answer the warning in time. Anyone can call.
    function requeue(uint256 requestId) external;

    function isUnderwriter(address account) external view returns (bool);

    /// @notice Enables or disables an underwriter. Restricted. An underwriter can commit this pool's capital by
    /// signature, on any terms and at any premium.
    function setUnderwriter(address account, bool enabled) external;

    /// @notice Disables an underwriter. Restricted, but easier to decide than `setUnderwriter`: it only stops new policies.
    function removeUnderwriter(address account) external;

    // ————————————————————————————————————————————————————————————————————————————————————————————————

    /// @notice Takes `premiumAssets` from `payer` as unearned premium, and locks `mostAssets`.
    /// @param underwriter who signed the quote. The book has checked the signature; the pool checks that the
    /// underwriter is enabled.
    function lock(
        uint256 policyId,
        address underwriter,
        address payer,
        uint256 premiumAssets,
        uint256 mostAssets
    ) external;

    /// @notice Pays from locked capital. If the transfer fails, the assets become owed, so no token or receiver can
    /// block a settlement.
    function pay(uint256 policyId, address to, uint256 paidAssets) external;

    /// @notice Frees what is still locked for a policy, and earns its premium.
    function close(uint256 policyId, uint256 releasedAssets, uint256 earnedAssets) external;

    /// @notice Marks locked capital as exposed to open evidence, or removes the mark.
    function expose(uint256 policyId, uint256 assets, bool exposed) external;
}
