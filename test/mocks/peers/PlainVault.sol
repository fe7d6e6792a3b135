// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {ERC20, IERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC4626} from "@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";

/// @dev A peer for gas figures: OpenZeppelin's vault with nothing added. It takes tokens for a position, and pays it out.
contract PlainVault is ERC4626 {
    constructor(IERC20 asset_) ERC20("Plain vault", "VAULT") ERC4626(asset_) {}
}
