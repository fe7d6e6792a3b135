// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ICommonsInflow} from "../../funding/commons/ICommonsInflow.sol";
import {DistributionTerms} from "./IDistribution.sol";
import {SumNode} from "./SumTree.sol";

/// @title Opens distributions
/// @notice The addresses of a distribution and its holder follow from its terms. So an underwriter can check the list behind a
/// quote's holder, and what a policy pays before the distribution is opened is shared once it is.
interface IDistributionFactory {
    event DistributionOpened(
        address indexed distribution,
        IERC20 indexed asset,
        SumNode indexed root,
        uint8 depth,
        uint40 claimsEndAt
    );

    error Distributions_EmptyList();
    error Distributions_TooDeep(uint256 depth, uint256 max);

    /// @notice Anyone may call. Opening the same terms again changes nothing.
    function open(DistributionTerms calldata terms) external returns (address distribution);

    function addressOf(DistributionTerms calldata terms) external view returns (address distribution);

    /// @notice The address to make holder of a policy whose payouts the distribution shares.
    function holderOf(DistributionTerms calldata terms) external view returns (address holder);

    /// @notice Every payment can be claimed for longer than this after it was collected. Factories of earlier releases lack this
    /// function: there, all claims end at `claimsEndAt`.
    function lateClaimSeconds() external pure returns (uint256);

    /// @notice Where every distribution opened here sends what nobody claimed.
    function commons() external view returns (ICommonsInflow);
}
