// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title Lets other contracts read storage slots
/// @notice A proposal can declare what such a slot must contain after its execution.
interface IExtsload {
    function extsload(bytes32 slot) external view returns (bytes32 value);
}
