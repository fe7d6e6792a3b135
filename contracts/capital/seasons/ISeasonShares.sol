// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";
import {IERC165} from "@openzeppelin/contracts/utils/introspection/IERC165.sol";

import {IERC7540Operator, IERC7540Redeem} from "../../interfaces/IERC7540.sol";
import {IERC7575Share} from "../../interfaces/IERC7575.sol";

/// @title Shares of one layer of a pool with seasons
/// @notice ERC-4626 for deposits, ERC-7540 for redemption.
///
/// - Deposits are open from a payout until the next season starts. No cover is open then that could change the price.
/// - `requestRedeem` in that time makes the shares claimable at once. During a season it takes effect at the payout. Shares
/// that nobody asked back stay for the next season.
/// - What is claimable has a fixed price and can be claimed at any time.
/// - The payout holds back what open covers could still take. As they close, `claimHoldback` pays the rest to those who had
/// shares in that season, whether or not they still have any.
/// - A layer that lost all but a millionth of its price ends: its shares are void, what is left is paid by `claimHoldback`, and
/// the next deposit buys new shares.
/// @dev Every request has the id 0: ERC-7540 then aggregates the requests of a controller.
interface ISeasonShares is IERC4626, IERC7540Operator, IERC7540Redeem, IERC7575Share, IERC165 {
    event HoldbackClaimed(uint256 indexed season, address indexed account, address indexed receiver, uint256 assets);
    /// @notice All shares became void at the payout of `season`.
    event SharesVoided(uint256 indexed season, uint256 shares);

    error Seasons_NothingHeldBack(uint256 season, address account);

    /// @notice The assets that the payout of a season held back and `account` can claim now.
    function holdbackOf(uint256 season, address account) external view returns (uint256 assets);

    /// @notice Pays it to `receiver`. The account or its operator may call, again whenever more covers have closed.
    function claimHoldback(uint256 season, address receiver, address account) external returns (uint256 assets);
}
