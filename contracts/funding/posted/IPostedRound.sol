// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

enum PostedVariant {
    Pairwise,
    Cluster
}

/// @title A round, as seen by those who post or challenge its result
/// @notice A challenge reads everything again. So after contributions have closed, none of these values may change, and
/// no function may revert.
interface IPostedRound {
    /// @return variant which matching
    /// @return parameter pairwise: how much of one pair's coordination is matched in all, 1 ≤ M < 2^128. Cluster: base
    /// units in one whole unit of the contributions, 1 ≤ u < 2^127
    /// @return budgetAssets the most that can be matched in all, base units
    /// @return capAssets the most that one project is matched; equals the budget if there is no cap
    function postedTerms()
        external
        view
        returns (PostedVariant variant, uint256 parameter, uint256 budgetAssets, uint256 capAssets);

    /// @notice Unix seconds. From then on nothing here changes, unless the round is cancelled.
    function contributionsCloseAt() external view returns (uint40);

    /// @notice Whether the round was cancelled, which is permanent. Its donations are then returned, so there is
    /// nothing to compare a result with.
    function isVoid() external view returns (bool);

    /// @notice Number of projects. Their ids are 0 … projectCount − 1.
    function projectCount() external view returns (uint256);

    /// @notice Returns what a contributor gave to a project in all, in the round's unit. 0 if nothing, and for every
    /// contributor of a project that takes no part. The contributions to one project add up to less than 2^127.
    function contributionOf(uint256 project, address contributor) external view returns (uint256);
}

/// @title Knows which rounds are genuine
interface IPostedRounds {
    function isRound(address round) external view returns (bool);
}
