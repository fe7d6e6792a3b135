// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC1271} from "@openzeppelin/contracts/interfaces/IERC1271.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ICoverPools} from "../../cover/ICoverPools.sol";
import {IQuadraticRound, RoundTerms} from "../../funding/rounds/IQuadraticRound.sol";
import {IRoundFactory} from "../../funding/rounds/IRoundFactory.sol";

/// @notice What a rail can spend by its members' votes alone. All zero: nothing.
struct Budget {
    IERC20 asset;
    uint96 assets; // in each period; what a period leaves is not carried over
    uint32 periodSeconds; // counted from when the budget was set; 0: there is one period, without an end
}

/// @title Account of a rail
/// @notice Holds the rail's assets. It pays and signs only what the rail's timelock executes. By ERC-1271 any contract
/// can check that the rail voted for signing a hash, until the signature expires or is withdrawn.
/// @dev INV-RAIL-12. `spend`, `subsidise`, `deposit`, `openRound` and `fundRound` count against the budget; `pay` needs the NVM's
/// consent instead. A contract that they name gets an allowance of the counted amount for that one call, so a false one can take no
/// more than `spend` could give it. Money that comes back does not refill the budget.
interface IRailTreasury is IERC1271 {
    event TreasuryReceived(address indexed from, uint256 assets);
    /// @param token the zero address means the native currency
    event TreasuryPaid(address indexed token, address indexed to, uint256 assets, bytes32 reasonHash);
    event TreasurySigned(bytes32 indexed hash, uint40 validUntil);
    event BudgetSet(IERC20 indexed asset, uint96 assets, uint32 periodSeconds);
    event BudgetSpent(address indexed to, uint256 assets, uint256 leftAssets);

    error Treasury_NotTimelock(address caller);
    error Treasury_NoRecipient();
    error Treasury_OverBudget(uint256 assets, uint256 leftAssets);
    error Treasury_NoBudgetAsset(address asset);

    /// @notice Sets the first budget. The factory calls this in the transaction that creates the clone.
    function initialize(Budget calldata budget) external;

    /// @notice Replaces the budget, and begins its first period.
    function setBudget(Budget calldata budget) external;

    /// @notice Pays from the budget.
    function spend(address to, uint256 assets, bytes32 reasonHash) external;

    /// @notice Adds to the subsidy of an offer whose sponsor is this treasury, and names its seller.
    function subsidise(ICoverPools pools, uint256 coverId, address seller, uint256 assets) external;

    /// @notice Takes back what the seller has not spent of a subsidy.
    function endSubsidy(ICoverPools pools, uint256 coverId) external;

    /// @notice Puts capital into a pool, such as that of an early-action plan.
    /// @param id as in `ICoverPools.deposit`
    function deposit(ICoverPools pools, uint256 id, uint256 assets) external;

    /// @notice Opens a round of the rail, and puts `assets` into its matching pool.
    /// @param rails the factory that opened this rail, under the number `railId`
    function openRound(
        IRoundFactory rounds,
        address rails,
        uint256 railId,
        RoundTerms calldata terms,
        uint256 assets
    ) external returns (address round);

    /// @notice Adds to the matching pool of a round.
    function fundRound(IQuadraticRound round, uint256 assets) external;

    /// @return budget the present one
    /// @return leftAssets what can still be spent in this period
    /// @return renewsAt the start of the next period; 0 if there is none
    function budgetOf() external view returns (Budget memory budget, uint256 leftAssets, uint256 renewsAt);

    function pay(address token, address to, uint256 assets, bytes32 reasonHash) external;

    /// @notice Signs a hash until `validUntil` (unix seconds, exclusive). 0 withdraws the signature.
    function sign(bytes32 hash, uint40 validUntil) external;

    function signedUntil(bytes32 hash) external view returns (uint40);

    function timelock() external view returns (address);
}
