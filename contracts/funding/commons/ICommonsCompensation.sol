// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title The commons, as seen by contracts that award compensation from it
interface ICommonsCompensation {
    /// @notice Reserves compensation for an account, as far as the commons have assets that are not awarded yet. They
    /// never owe the rest.
    /// @param origin number of the case, for the record
    /// @return awardedAssets base units of `asset`, at most `assets`, that `to` can collect
    function awardCompensation(
        IERC20 asset,
        address to,
        uint256 assets,
        bytes32 origin
    ) external returns (uint256 awardedAssets);
}
