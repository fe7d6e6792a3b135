// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ICommonsInflow} from "../../funding/commons/ICommonsInflow.sol";
import {SumNode} from "./SumTree.sol";

/// @notice The address of a distribution follows from its terms.
struct DistributionTerms {
    IERC20 asset;
    SumNode root; // of the list; holds the total weight
    uint8 depth; // of the list's tree, which has 2^depth places
    uint40 claimsEndAt; // unix seconds, exclusive; set it well after the last moment the policy can pay
}

/// @notice One entry of the list, opened. The list itself shows only the weight and keccak256(account ‖ salt).
struct Entry {
    address account;
    uint64 weight;
    bytes32 salt; // zero if the account is no secret
}

/// @title Shares payouts among the entries of a fixed list
/// @notice Make its `holder` the holder of a policy, and one settlement pays any number of households: anyone collects what the
/// policy paid, and then claims for any entry. The money always goes to the entry's own account.
///
/// Of everything collected, an entry is due `collected · weight / total weight`, rounded down, less what it was paid before. So the
/// result does not depend on the number of payments or claims. What rounding leaves over (less than one unit an entry) and what
/// nobody claimed in time goes to the commons.
/// @dev Tokens that anyone sends to the holder are shared like a payout. Assumes a token that transfers what it is told to: with a
/// fee on transfers households receive less; if balances shrink by themselves, the last claims fail.
interface IDistribution {
    event PaymentCollected(uint32 indexed payment, uint256 assets);
    /// @notice The token refused the transfer. The entry can be claimed again.
    event EntryRefused(uint256 indexed place, address indexed account, uint256 assets);
    event RestSent(IERC20 indexed token, uint256 assets);

    error Distributions_NotFactory(address caller);
    error Distributions_NotInList(uint256 first, uint256 entries);
    error Distributions_NothingPaid(uint256 first, uint256 entries);
    error Distributions_NothingToCollect();
    error Distributions_Ended(uint256 claimsEndAt);
    error Distributions_NotEnded(uint256 claimsEndAt);

    /// @notice Collects what the policy has paid. Anyone may call.
    function collect() external returns (uint256 assets);

    /// @notice Pays neighbouring entries what they are due. Anyone may call. Entries that are due nothing, or whose account the
    /// token refuses, are skipped. Reverts if nobody is paid.
    /// @param first place of the first entry in the list, from 0
    /// @param proof the missing siblings, from the leaves up; on each level the left one first
    function claim(
        uint256 first,
        Entry[] calldata entries,
        SumNode[] calldata proof
    ) external returns (uint256 paidAssets);

    /// @notice Sends all there is of a token to the commons, once claims have ended. Anyone may call.
    function sendRest(IERC20 token) external returns (uint256 assets);

    /// @notice The amount that an entry of this weight could claim now. Does not check that the list has such an entry.
    function dueOf(uint256 place, uint64 weight) external view returns (uint256 assets);

    /// @notice Assets collected so far, and in how many payments.
    function collected() external view returns (uint128 assets, uint32 payments);

    function terms() external view returns (DistributionTerms memory);

    /// @notice The address to make holder of a policy.
    function holder() external view returns (address);

    function commons() external view returns (ICommonsInflow);
}
