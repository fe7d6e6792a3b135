// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IAccessManaged} from "@openzeppelin/contracts/access/manager/IAccessManaged.sol";

import {ExpiringPause} from "./ExpiringPause.sol";
import {ISalesBrake} from "./ISalesBrake.sol";

/// @title A brake on deposits and sales
/// @dev INV-POOL-25. The pause and the end share one slot, so that a purchase reads only that.
abstract contract SalesBrake is ISalesBrake, ExpiringPause {
    uint40 internal constant FOR_EVER = type(uint40).max;

    /// @param registry the evidence registry, whose access manager governs the brake
    constructor(address registry) AccessManaged(IAccessManaged(registry).authority()) {}

    /// @inheritdoc ISalesBrake
    function endSales() external restricted {
        if (pausedUntil() == FOR_EVER) return;
        _stopUntil(FOR_EVER);
        emit SalesEnded(_msgSender());
    }

    /// @inheritdoc ISalesBrake
    function requireSalesOpen() public view {
        _requireOpenAfter(pausedUntil());
    }

    function _requireOpenAfter(uint256 until) internal view {
        if (until == FOR_EVER) revert Brake_Ended();
        if (block.timestamp < until) revert Brake_Paused(until);
    }
}
