// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IEvidenceBacking} from "./ICompensableCovers.sol";

/// @title Bonds behind a payout on disputed evidence
/// @notice The contract through which bonds compensate a pool implements it. It can allow such a payout, and nothing else: the evidence decides the amount.
interface IDisputeBacking {
    /// @notice Returns whether the bonds would pay this payout back if its evidence is false. If so, counts it against them. Only for the pools.
    /// @param to the end of the cover's window
    function backDisputed(uint256 poolId, uint40 to, IEvidenceBacking bonds, uint256 assets) external returns (bool);
}
