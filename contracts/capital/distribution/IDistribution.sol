// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ICommonsInflow} from "../../funding/commons/ICommonsInflow.sol";
import {SumNode} from "./SumTree.sol";

/// @dev Every payment can be claimed for longer than this after it was collected.
uint256 constant LATE_CLAIM_SECONDS = 90 days;

/// @notice The address of a distribution follows from its terms.
struct DistributionTerms {
    IERC20 asset;
    SumNode root; // of the list; holds the total weight
    uint8 depth; // of the list's tree, which has 2^depth places
    uint40 claimsEndAt; // unix seconds, exclusive; late payments can be claimed for longer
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
///
/// A payment that is collected in the last 90 days before `claimsEndAt`, or after it, is late. Its claims end at the first multiple of
/// 90 days after `claimsEndAt` that leaves more than 90 days. Payments with the same end are added up, and rounded, together.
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
    /// @notice Sending this token would move the list's asset.
    error Distributions_SameAsset(IERC20 token);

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

    /// @notice Sends the commons what can no longer be claimed, from `claimsEndAt` on. Anyone may call. Of the list's asset, it leaves late
    /// payments whose claims have not ended, and what is not collected yet. Of another token, it sends all.
    function sendRest(IERC20 token) external returns (uint256 assets);

    /// @notice The amount that an entry of this weight could claim now. Does not check that the list has such an entry.
    function dueOf(uint256 place, uint64 weight) external view returns (uint256 assets);

    /// @return openAssets the payments whose claims have not ended, claimed or not
    /// @return restAssets what `sendRest` would send of the list's asset now
    /// @return endsAt when claims on the oldest of those payments end; `claimsEndAt` if there is none
    function claimWindow() external view returns (uint256 openAssets, uint256 restAssets, uint256 endsAt);

    /// @notice Assets collected so far, and in how many payments.
    function collected() external view returns (uint128 assets, uint32 payments);

    function terms() external view returns (DistributionTerms memory);

    /// @notice The address to make holder of a policy.
    function holder() external view returns (address);

    function commons() external view returns (ICommonsInflow);
}
