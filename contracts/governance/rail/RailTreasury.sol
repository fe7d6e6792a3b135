// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC1271} from "@openzeppelin/contracts/interfaces/IERC1271.sol";
import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {ERC165} from "@openzeppelin/contracts/utils/introspection/ERC165.sol";

import {ICoverPools} from "../../cover/ICoverPools.sol";
import {IQuadraticRound, RoundTerms} from "../../funding/rounds/IQuadraticRound.sol";
import {IRoundFactory} from "../../funding/rounds/IRoundFactory.sol";
import {Extsload} from "./Extsload.sol";
import {Budget, IRailBudget} from "./IRailBudget.sol";
import {IRailTreasury} from "./IRailTreasury.sol";

/// @title A rail's account
/// @dev To be cloned with the addresses of its timelock and its factory as immutable arguments.
contract RailTreasury is IRailTreasury, IRailBudget, ERC165, Extsload {
    using SafeERC20 for IERC20;

    struct Spending {
        uint40 periodFrom; // start of the period in which it last spent, or of the first
        uint96 spentAssets; // in that period
    }

    mapping(bytes32 hash => uint40) public signedUntil;
    Budget private _budget;
    Spending private _spending;

    modifier onlyTimelock() {
        if (msg.sender != timelock()) revert Treasury_NotTimelock(msg.sender);
        _;
    }

    /// @dev `spender` can take `assets` from the budget while the function runs.
    modifier allowing(address spender, uint256 assets) {
        IERC20 asset = _count(spender, assets);
        if (assets != 0) asset.forceApprove(spender, assets);
        _;
        if (assets != 0) asset.forceApprove(spender, 0);
    }

    receive() external payable {
        emit TreasuryReceived(msg.sender, msg.value);
    }

    /// @inheritdoc IRailBudget
    function initialize(Budget calldata budget) external {
        if (msg.sender != _factory()) revert Treasury_NotFactory(msg.sender);
        _setBudget(budget);
    }

    /// @inheritdoc IRailBudget
    function setBudget(Budget calldata budget) external onlyTimelock {
        _setBudget(budget);
    }

    /// @inheritdoc IRailBudget
    function spend(address to, uint256 assets, bytes32 reasonHash) external onlyTimelock {
        if (to == address(0)) revert Treasury_NoRecipient();
        IERC20 asset = _count(to, assets);
        emit TreasuryPaid(address(asset), to, assets, reasonHash);
        asset.safeTransfer(to, assets);
    }

    /// @inheritdoc IRailBudget
    function subsidise(
        ICoverPools pools,
        uint256 coverId,
        address seller,
        uint256 assets
    ) external onlyTimelock allowing(address(pools), assets) {
        pools.fundSubsidy(coverId, seller, assets);
    }

    /// @inheritdoc IRailBudget
    function endSubsidy(ICoverPools pools, uint256 coverId) external onlyTimelock {
        pools.withdrawSubsidy(coverId, address(this));
    }

    /// @inheritdoc IRailBudget
    function deposit(
        ICoverPools pools,
        uint256 id,
        uint256 assets
    ) external onlyTimelock allowing(address(pools), assets) {
        pools.deposit(id, assets, address(this));
    }

    /// @inheritdoc IRailBudget
    function openRound(
        IRoundFactory rounds,
        address rails,
        uint256 railId,
        RoundTerms calldata terms,
        uint256 assets
    ) external onlyTimelock returns (address round) {
        round = rounds.openRailRound(rails, railId, terms);
        if (assets != 0) _fundRound(IQuadraticRound(round), assets);
    }

    /// @inheritdoc IRailBudget
    function fundRound(IQuadraticRound round, uint256 assets) external onlyTimelock {
        _fundRound(round, assets);
    }

    /// @inheritdoc IRailTreasury
    function pay(address token, address to, uint256 assets, bytes32 reasonHash) external onlyTimelock {
        if (to == address(0)) revert Treasury_NoRecipient();
        emit TreasuryPaid(token, to, assets, reasonHash);
        if (token == address(0)) Address.sendValue(payable(to), assets);
        else IERC20(token).safeTransfer(to, assets);
    }

    /// @inheritdoc IRailTreasury
    function sign(bytes32 hash, uint40 validUntil) external onlyTimelock {
        signedUntil[hash] = validUntil;
        emit TreasurySigned(hash, validUntil);
    }

    /// @inheritdoc IERC1271
    function isValidSignature(bytes32 hash, bytes calldata) external view returns (bytes4) {
        return block.timestamp < signedUntil[hash] ? IERC1271.isValidSignature.selector : bytes4(0xffffffff);
    }

    /// @inheritdoc IRailBudget
    function budgetOf() external view returns (Budget memory budget, uint256 leftAssets, uint256 renewsAt) {
        budget = _budget;
        Spending memory spending = _spendingNow();
        leftAssets = budget.assets - spending.spentAssets;
        if (budget.periodSeconds != 0) renewsAt = uint256(spending.periodFrom) + budget.periodSeconds;
    }

    /// @inheritdoc IRailTreasury
    function timelock() public view returns (address) {
        return address(bytes20(Clones.fetchCloneArgs(address(this))));
    }

    /// @inheritdoc ERC165
    function supportsInterface(bytes4 interfaceId) public view override returns (bool) {
        return
            interfaceId == type(IRailTreasury).interfaceId ||
            interfaceId == type(IRailBudget).interfaceId ||
            interfaceId == type(IERC1271).interfaceId ||
            super.supportsInterface(interfaceId);
    }

    function _setBudget(Budget calldata budget) private {
        if (address(budget.asset).code.length == 0) revert Treasury_NoBudgetAsset(address(budget.asset));
        _budget = budget;
        _spending = Spending(uint40(block.timestamp), 0);
        emit BudgetSet(budget.asset, budget.assets, budget.periodSeconds);
    }

    function _fundRound(IQuadraticRound round, uint256 assets) private allowing(address(round), assets) {
        round.fundPool(assets);
    }

    /// @dev INV-RAIL-12. It is counted before anybody else is called.
    function _count(address to, uint256 assets) private returns (IERC20 asset) {
        Spending memory spending = _spendingNow();
        uint256 left = _budget.assets - spending.spentAssets;
        if (assets > left) revert Treasury_OverBudget(assets, left);
        spending.spentAssets += uint96(assets);
        _spending = spending;
        emit BudgetSpent(to, assets, left - assets);
        return _budget.asset;
    }

    function _factory() private view returns (address) {
        return address(bytes20(Bytes.slice(Clones.fetchCloneArgs(address(this)), 20)));
    }

    function _spendingNow() private view returns (Spending memory spending) {
        spending = _spending;
        uint256 period = _budget.periodSeconds;
        uint256 elapsed = block.timestamp - spending.periodFrom;
        if (period != 0 && elapsed >= period) return Spending(uint40(block.timestamp - (elapsed % period)), 0);
    }
}
