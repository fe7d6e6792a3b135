// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC1271} from "@openzeppelin/contracts/interfaces/IERC1271.sol";

/// @title Account of a rail
/// @notice Holds the rail's assets. It pays and signs only what the rail's timelock executes. By ERC-1271 any contract
/// can check that the rail voted for signing a hash, until the signature expires or is withdrawn.
/// @dev Its timelock is part of its code. `pay` and `sign` need the NVM's consent; `IRailBudget` has the calls that need none.
interface IRailTreasury is IERC1271 {
    event TreasuryReceived(address indexed from, uint256 assets);
    /// @param token the zero address means the native currency
    event TreasuryPaid(address indexed token, address indexed to, uint256 assets, bytes32 reasonHash);
    event TreasurySigned(bytes32 indexed hash, uint40 validUntil);

    error Treasury_NotTimelock(address caller);
    error Treasury_NoRecipient();

    function pay(address token, address to, uint256 assets, bytes32 reasonHash) external;

    /// @notice Signs a hash until `validUntil` (unix seconds, exclusive). 0 withdraws the signature.
    function sign(bytes32 hash, uint40 validUntil) external;

    function signedUntil(bytes32 hash) external view returns (uint40);

    function timelock() external view returns (address);
}
