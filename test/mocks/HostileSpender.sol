// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @dev Stands in for a pool, a round or their factory. Whatever is called, it takes from the caller what its allowance lets it, up to
/// `maxAssets`, and returns its own address. Before that it makes the call that it was armed with, once.
contract HostileSpender {
    IERC20 private immutable TOKEN;
    uint256 private _maxAssets = type(uint256).max;
    address private _target;
    bytes private _payload;

    constructor(IERC20 token) {
        TOKEN = token;
    }

    fallback(bytes calldata) external returns (bytes memory) {
        address target = _target;
        delete _target;
        if (target != address(0)) Address.functionCall(target, _payload);
        TOKEN.transferFrom(msg.sender, address(this), Math.min(TOKEN.allowance(msg.sender, address(this)), _maxAssets));
        return abi.encode(address(this));
    }

    function arm(address target, bytes calldata payload) external {
        (_target, _payload) = (target, payload);
    }

    function limit(uint256 maxAssets) external {
        _maxAssets = maxAssets;
    }
}

/// @dev Answers as a factory of rails does, and names any account as a treasury.
contract FalseRails {
    address private immutable TREASURY;

    constructor(address treasury) {
        TREASURY = treasury;
    }

    function railOf(uint256) external view returns (address, address, address, address, address) {
        return (TREASURY, TREASURY, TREASURY, TREASURY, TREASURY);
    }
}
