// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IMatchResult} from "./IMatchResult.sol";

/// @title The matches of rounds whose result a teller computes off chain, and a guard can void
/// @notice The teller posts the match of every project. The post becomes final when its window ends, unless the guard
/// voids it or the teller replaces it first. If no post stands after the deadline, the result has failed and the round
/// lapses. The contract has no owner and holds no money. One deployment serves every round that names it as `results`.
///
/// The contract does not check the formula of `standards/cocm.md`: the guard does, and anybody can. A false post that
/// nobody voids can share the pool in any way among the accepted projects, within the cap.
/// @dev Every amount is stored, so `matchedOf` reads only `leaf.project`, and needs no path. The round's pool, cap and
/// projects are frozen from `reviewUntil` on, so what was checked at the post still holds at the payout.
/// A post costs gas for each project. If a round accepts more than one transaction can post, it lapses.
interface ITellerResults is IMatchResult {
    /// @notice A post replaces the round's earlier one, if there is any.
    /// @param finalAt unix seconds, inclusive
    event ResultPosted(address indexed round, bytes32 root, uint256 totalAssets, uint40 finalAt);
    event ResultVoided(address indexed round, bytes32 root, bytes32 reasonHash);

    /// @notice The teller and the guard must be two accounts, and neither may be zero.
    error Teller_BadAccounts(address teller, address guard);
    error Teller_NoDuration();
    error Teller_NotTeller(address caller);
    error Teller_NotGuard(address caller);
    error Teller_TooEarly(uint256 from);
    error Teller_PastDeadline(uint256 deadline);
    error Teller_RoundCancelled(address round);
    error Teller_WrongCount(uint256 amounts, uint256 projects);
    error Teller_NotAccepted(uint256 projectId);
    error Teller_AboveCap(uint256 projectId, uint256 assets, uint256 capAssets);
    error Teller_AbovePool(uint256 totalAssets, uint256 poolAssets);
    /// @notice The same amounts stand already. Posting them again would only restart their window.
    error Teller_AlreadyPosted(bytes32 root);
    error Teller_AlreadyFinal(address round);
    /// @notice No post with this root stands. It may have been replaced or voided.
    error Teller_NoSuchPost(bytes32 root);
    error Teller_NotFinal(address round);

    /// @notice Posts a round's result, or replaces a post that is not final. Only the teller can call, from the round's
    /// `reviewUntil` until the deadline. Each post gets a whole window, even one that ends past the deadline.
    /// @param round the round whose pool is shared
    /// @param amounts the match of each project by its id, in base units; 0 for a project that is not accepted
    function post(address round, uint96[] calldata amounts) external;

    /// @notice Voids the standing post, until it is final. Only the guard can call.
    /// @param round the round of the post
    /// @param root the root of the post, so that a late call cannot void a correction
    /// @param reasonHash the hash of the guard's reason
    function voidPost(address round, bytes32 root, bytes32 reasonHash) external;

    /// @notice Returns the round's latest post, even if it was voided.
    /// @return root `keccak256(abi.encode(round, amounts))`; 0 if nothing was ever posted
    /// @return totalAssets the sum of the amounts
    /// @return finalAt unix seconds from which it is final; 0 if no post stands
    /// @return amounts the match of each project by its id
    function postOf(
        address round
    ) external view returns (bytes32 root, uint256 totalAssets, uint40 finalAt, uint96[] memory amounts);

    /// @notice Returns the time from which nothing can be posted for the round, in unix seconds.
    function deadlineOf(address round) external view returns (uint256);

    /// @notice Returns what the contract was deployed with. It never changes.
    /// @return teller the account that posts
    /// @return guard the account that can void a post
    /// @return postSeconds the time from a round's `reviewUntil` to its deadline
    /// @return windowSeconds the time from a post until it is final
    function settings() external view returns (address teller, address guard, uint32 postSeconds, uint32 windowSeconds);
}
