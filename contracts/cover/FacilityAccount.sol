// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";

/// @title The address of one facility
/// @dev Anyone can make a pool pay its depositor, who is not told. Only a balance of its own shows what a season got back.
contract FacilityAccount {
    address private immutable FACILITIES = msg.sender;

    error FacilityAccount_NotLedger(address caller);

    /// @notice Sends tokens. Only for the contract that created this one.
    function pay(IERC20 asset, address to, uint256 assets) external {
        if (msg.sender != FACILITIES) revert FacilityAccount_NotLedger(msg.sender);
        SafeERC20.safeTransfer(asset, to, assets);
    }
}
