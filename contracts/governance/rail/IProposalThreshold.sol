// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title A proposal threshold that the quorum bounds
/// @notice A governor's `proposalThreshold` is the lower of its configured threshold and its quorum. So members who can
/// reach the quorum can propose, after any departure or recovery.
/// @dev INV-RAIL-16. Governors from before 0.5.0 do not report this interface (ERC-165). Their threshold has no bound,
/// and without a guardian their proposers can cancel until the execution.
interface IProposalThreshold {
    /// @notice Returns the threshold that the rail has set, which can be above the one that counts.
    function configuredProposalThreshold() external view returns (uint256);
}
