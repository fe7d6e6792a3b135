// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {ICoverPools} from "../../cover/ICoverPools.sol";
import {IQuadraticRound, RoundTerms} from "../../funding/rounds/IQuadraticRound.sol";
import {IRoundFactory} from "../../funding/rounds/IRoundFactory.sol";

/// @notice What a rail can spend by its members' votes alone.
struct Budget {
    IERC20 asset;
    uint96 assets; // in each period; what a period leaves is not carried over
    uint32 periodSeconds; // counted from when the budget was set; 0: there is one period, without an end
}

/// @title Budget of a rail's treasury
/// @notice `spend`, `subsidise`, `deposit`, `openRound` and `fundRound` count against the budget, and need no consent of the NVM.
/// Money that comes back does not refill the budget.
/// @dev INV-RAIL-12. A contract that these calls name gets an allowance of the counted amount for that one call, so a false one can
/// take no more than `spend` could give it. Treasuries of the first three releases have no budget: ask by ERC-165.
interface IRailBudget {
    event BudgetSet(IERC20 indexed asset, uint96 assets, uint32 periodSeconds);
    event BudgetSpent(address indexed to, uint256 assets, uint256 leftAssets);

    error Treasury_NotFactory(address caller);
    error Treasury_OverBudget(uint256 assets, uint256 leftAssets);
    error Treasury_NoBudgetAsset(address asset);

    /// @notice Sets the first budget. Only the factory can call, and does so in the transaction that creates the clone.
    function initialize(Budget calldata budget) external;

    /// @notice Replaces the budget, and begins its first period. To end a budget, give its asset and 0 `assets`.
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
}
