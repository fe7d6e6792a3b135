// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @notice The sources of the commons' income. Each has a fixed share that stays in the commons.
enum InflowSource {
    Fee,
    Leftover,
    Slash,
    Gift
}

/// @title The commons, as seen by contracts that pay into it
interface ICommonsInflow {
    /// @notice Takes `assets` (base units of `asset`) from the caller, who must have approved them.
    /// @param origin where the income comes from, for the record: the address of a round or pool as a word, or the
    /// number of a case
    function deposit(IERC20 asset, uint256 assets, InflowSource source, bytes32 origin) external;
}
