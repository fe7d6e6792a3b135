// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// @dev A token whose balances a second contract can move.
contract TestTwoAddressToken is ERC20("Test Dollar", "TUSD") {
    function mint(address to, uint256 assets) external {
        _mint(to, assets);
    }

    function move(address from, address to, uint256 assets) external {
        _transfer(from, to, assets);
    }
}

/// @dev The second address of that token, as old proxies have one.
contract TestSecondAddress {
    TestTwoAddressToken private immutable TOKEN;

    constructor(TestTwoAddressToken token) {
        TOKEN = token;
    }

    function transfer(address to, uint256 assets) external returns (bool) {
        return transferFrom(msg.sender, to, assets);
    }

    function transferFrom(address from, address to, uint256 assets) public returns (bool) {
        TOKEN.move(from, to, assets);
        return true;
    }

    function balanceOf(address account) external view returns (uint256) {
        return TOKEN.balanceOf(account);
    }

    function approve(address, uint256) external pure returns (bool) {
        return true;
    }
}
