// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @notice Sums over all projects. Capped projects take their match from the budget; the others share the rest by their
/// `raw`.
struct MatchTotals {
    uint256 raw; // Σ raw
    uint256 matched; // Σ matched
    uint256 capped; // how many projects are paid the cap, since they are over it
    uint256 cappedRaw; // Σ raw of those
}

/// @notice One project's line of a posted result. Lines have running totals, so two neighbours show whether the whole
/// adds up.
struct MatchLeaf {
    uint256 project; // its place in the tree
    uint256 raw; // what the variant gives, before the budget
    uint256 matched; // what is paid
    MatchTotals before; // over all projects before it
}

/// @title A result that was computed off chain, as a round reads it
interface IMatchResult {
    /// @notice Returns the final result. Reverts before there is one. It never changes afterwards.
    /// @return resultRoot commits to the matches of all projects, and is never 0
    /// @return totalMatched sum of the matches, at most the round's budget
    function finalResult(address round) external view returns (bytes32 resultRoot, uint256 totalMatched);

    /// @notice Whether no result can become final any more: the time to post is over, and no post is left. This never
    /// changes back. Nothing is then matched, the matching pool is left over, and projects get the contributions as
    /// they were given.
    function hasFailed(address round) external view returns (bool);

    /// @notice Returns a project's match in the final result. A contract that stores only the root reverts unless the
    /// path leads from the line to it, by `docs/released/posted-matching.md`.
    function matchedOf(
        address round,
        MatchLeaf calldata leaf,
        bytes32[] calldata path
    ) external view returns (uint256 matchedAssets);
}
