// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC4626, IERC4626} from "@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IERC165} from "@openzeppelin/contracts/utils/introspection/IERC165.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {Checkpoints} from "@openzeppelin/contracts/utils/structs/Checkpoints.sol";

import {IERC7540Operator, IERC7540Redeem} from "../../interfaces/IERC7540.sol";
import {IERC7575Share} from "../../interfaces/IERC7575.sol";
import {IRiskPool} from "../IRiskPool.sol";
import {ISeasonShares} from "./ISeasonShares.sol";

/// @title Shares of one layer of a pool with seasons
/// @dev Balances are checkpoints by season, so that the holdback of a season can be paid to those who were in it. Shares that
/// were asked back lie in this contract until the payout burns them.
abstract contract SeasonShares is ISeasonShares, ERC4626, ReentrancyGuardTransient {
    using Checkpoints for Checkpoints.Trace208;
    using Math for uint256;
    using SafeCast for uint256;

    /// @dev A season after its payout.
    struct PaidOut {
        uint256 shares; // all there were, those asked back included; 0 before the payout
        uint208 assets; // what they were worth at the payout
        uint48 series;
    }

    struct Exit {
        uint208 shares; // claimable
        uint48 season; // of the last request that waited for a payout; 0: none
        uint256 assets; // what the claimable shares are worth
    }

    /// @dev Shares at less than this part of their first price are void at the payout. It keeps shares within 208 bits.
    uint256 internal constant MIN_PRICE_PART = 1e6;

    uint48 private _series; // rises when all shares become void
    uint208 private _supply;
    mapping(uint256 series => mapping(address account => Checkpoints.Trace208)) private _balances;
    mapping(uint256 season => PaidOut) private _paidOut;
    mapping(uint256 season => mapping(address controller => uint256 shares)) private _leaving;
    mapping(uint256 season => mapping(address account => uint256 assets)) private _holdbackClaimed;
    mapping(address controller => Exit) private _exits;
    mapping(address controller => mapping(address operator => bool)) private _operators;

    function totalSupply() public view override(ERC20, IERC20) returns (uint256) {
        return _supply;
    }

    function balanceOf(address account) public view override(ERC20, IERC20) returns (uint256) {
        return _balances[_series][account].latest();
    }

    /// @inheritdoc IERC4626
    function totalAssets() public view override(ERC4626, IERC4626) returns (uint256) {
        return _valueAssets();
    }

    /// @inheritdoc IERC4626
    function maxMint(address receiver) public view override(ERC4626, IERC4626) returns (uint256) {
        return _convertToShares(maxDeposit(receiver), Math.Rounding.Floor);
    }

    /// @inheritdoc IERC4626
    function previewRedeem(uint256) public pure override(ERC4626, IERC4626) returns (uint256) {
        revert IRiskPool.Pools_Synchronous();
    }

    /// @inheritdoc IERC4626
    function previewWithdraw(uint256) public pure override(ERC4626, IERC4626) returns (uint256) {
        revert IRiskPool.Pools_Synchronous();
    }

    /// @inheritdoc IERC4626
    function maxRedeem(address controller) public view override(ERC4626, IERC4626) returns (uint256) {
        return _exitOf(controller).shares;
    }

    /// @inheritdoc IERC4626
    function maxWithdraw(address controller) public view override(ERC4626, IERC4626) returns (uint256) {
        return _exitOf(controller).assets;
    }

    /// @inheritdoc IERC7540Redeem
    function requestRedeem(
        uint256 shares,
        address controller,
        address owner
    ) external nonReentrant returns (uint256 requestId) {
        address sender = _msgSender();
        if (shares == 0) revert IRiskPool.Pools_ZeroShares();
        if (owner != sender && !_operators[owner][sender]) _spendAllowance(owner, sender, shares);
        Exit memory exit = _exitOf(controller);
        if (_isOpen()) {
            uint256 assets = _convertToAssets(shares, Math.Rounding.Floor);
            _burn(owner, shares);
            (exit.shares, exit.assets) = ((exit.shares + shares).toUint208(), exit.assets + assets);
            _leave(assets);
        } else {
            uint256 season = _season();
            exit.season = uint48(season);
            _leaving[season][controller] += shares;
            _transfer(owner, address(this), shares);
        }
        _exits[controller] = exit;
        emit RedeemRequest(controller, owner, 0, sender, shares);
        return 0;
    }

    /// @inheritdoc IERC7540Redeem
    function pendingRedeemRequest(uint256 requestId, address controller) public view returns (uint256) {
        return requestId == 0 ? _leaving[_exitOf(controller).season][controller] : 0;
    }

    /// @inheritdoc IERC7540Redeem
    function claimableRedeemRequest(uint256 requestId, address controller) external view returns (uint256) {
        return requestId == 0 ? maxRedeem(controller) : 0;
    }

    /// @inheritdoc IERC4626
    function redeem(
        uint256 shares,
        address receiver,
        address controller
    ) public override(ERC4626, IERC4626) nonReentrant returns (uint256 assets) {
        Exit memory exit = _exitOf(controller);
        if (shares > exit.shares) revert ERC4626ExceededMaxRedeem(controller, shares, exit.shares);
        if (shares != 0) assets = exit.assets.mulDiv(shares, exit.shares);
        _claim(exit, shares, assets, receiver, controller);
    }

    /// @inheritdoc IERC4626
    function withdraw(
        uint256 assets,
        address receiver,
        address controller
    ) public override(ERC4626, IERC4626) nonReentrant returns (uint256 shares) {
        Exit memory exit = _exitOf(controller);
        if (assets > exit.assets) revert ERC4626ExceededMaxWithdraw(controller, assets, exit.assets);
        if (assets != 0) shares = uint256(exit.shares).mulDiv(assets, exit.assets, Math.Rounding.Ceil);
        _claim(exit, shares, assets, receiver, controller);
    }

    /// @inheritdoc ISeasonShares
    function holdbackOf(uint256 season, address account) public view returns (uint256) {
        PaidOut memory paidOut = _paidOut[season];
        if (paidOut.shares == 0) return 0;
        uint256 shares = _balances[paidOut.series][account].upperLookup(uint48(season)) + _leaving[season][account];
        uint256 released = _freeAssetsOf(season) - paidOut.assets;
        return released.mulDiv(shares, paidOut.shares) - _holdbackClaimed[season][account];
    }

    /// @inheritdoc ISeasonShares
    function claimHoldback(
        uint256 season,
        address receiver,
        address account
    ) external nonReentrant returns (uint256 assets) {
        _requireOperator(account);
        assets = holdbackOf(season, account);
        if (assets == 0) revert Seasons_NothingHeldBack(season, account);
        _holdbackClaimed[season][account] += assets;
        emit HoldbackClaimed(season, account, receiver, assets);
        _payTo(receiver, assets);
    }

    /// @inheritdoc IERC7540Operator
    function setOperator(address operator, bool approved) external returns (bool) {
        _operators[_msgSender()][operator] = approved;
        emit OperatorSet(_msgSender(), operator, approved);
        return true;
    }

    /// @inheritdoc IERC7540Operator
    function isOperator(address controller, address operator) external view returns (bool) {
        return _operators[controller][operator];
    }

    /// @inheritdoc IERC7575Share
    function share() external view returns (address) {
        return address(this);
    }

    /// @inheritdoc IERC165
    function supportsInterface(bytes4 interfaceId) external pure returns (bool) {
        return
            interfaceId == type(IERC7540Operator).interfaceId ||
            interfaceId == type(IERC7540Redeem).interfaceId ||
            // ERC-7575's id covers the ERC-4626 functions that are not ERC-20's, and `share`
            interfaceId == bytes4(0x2f0a18c5) ||
            interfaceId == type(IERC165).interfaceId;
    }

    // ————————————————————————————————— what the pool knows of a layer —————————————————————————————————

    /// @dev The present season.
    function _season() internal view virtual returns (uint256);

    /// @dev Whether deposits and exits take effect at once.
    function _isOpen() internal view virtual returns (bool);

    /// @dev The layer's assets in the present season, if open covers pay nothing.
    function _valueAssets() internal view virtual returns (uint256);

    /// @dev The assets that no open cover of a season can take from the layer. After the payout they only grow.
    function _freeAssetsOf(uint256 season) internal view virtual returns (uint256);

    /// @dev Where the assets are.
    function _vault() internal view virtual returns (address);

    /// @dev Counts a deposit that has arrived.
    function _enter(uint256 assets) internal virtual;

    /// @dev Takes assets out of the season, for `_payTo`.
    function _leave(uint256 assets) internal virtual;

    function _payTo(address to, uint256 assets) internal virtual;

    // —————————————————————————————————————————————————————————————————————————————————————————————————

    /// @dev Ends the present season for this layer, which has `assets` to pay out. Returns those that leave the pool.
    function _payOutLayer(uint256 assets) internal returns (uint256 leavingAssets) {
        (uint256 season, uint256 shares) = (_season(), _supply);
        if (shares == 0) return 0;
        if (assets * 10 ** _decimalsOffset() < shares / MIN_PRICE_PART) {
            _paidOut[season] = PaidOut({shares: shares, assets: 0, series: _series});
            (_series, _supply) = (_series + 1, 0);
            emit SharesVoided(season, shares);
            return assets;
        }
        _paidOut[season] = PaidOut({shares: shares, assets: assets.toUint208(), series: _series});
        uint256 leaving = balanceOf(address(this));
        if (leaving != 0) _burn(address(this), leaving);
        return assets.mulDiv(leaving, shares);
    }

    function _deposit(address caller, address receiver, uint256 assets, uint256 shares) internal override nonReentrant {
        super._deposit(caller, receiver, assets, shares);
        _enter(assets);
    }

    /// @dev A token that takes a fee, or lies, stops here: the pool counts only what it received.
    function _transferIn(address from, uint256 assets) internal override {
        IERC20 token = IERC20(asset());
        address vault = _vault();
        uint256 balanceBefore = token.balanceOf(vault);
        SafeERC20.safeTransferFrom(token, from, vault, assets);
        uint256 received = token.balanceOf(vault) - balanceBefore;
        if (received != assets) revert IRiskPool.Pools_TransferMismatch(assets, received);
    }

    /// @dev As in ERC20, with checkpoints for balances.
    function _update(address from, address to, uint256 value) internal override {
        uint48 season = uint48(_season());
        mapping(address account => Checkpoints.Trace208) storage balances = _balances[_series];
        if (from == address(0)) {
            _supply = (_supply + value).toUint208();
        } else {
            uint256 balance = balances[from].latest();
            if (value > balance) revert ERC20InsufficientBalance(from, balance, value);
            balances[from].push(season, uint208(balance - value));
        }
        if (to == address(0)) _supply -= uint208(value);
        else balances[to].push(season, uint208(balances[to].latest() + value)); // within the supply
        emit Transfer(from, to, value);
    }

    function _decimalsOffset() internal pure override returns (uint8) {
        return 6;
    }

    /// @dev A controller's redemption request, brought up to date with the payouts until now.
    function _exitOf(address controller) private view returns (Exit memory exit) {
        exit = _exits[controller];
        PaidOut memory paidOut = _paidOut[exit.season];
        if (paidOut.shares == 0) return exit; // no request, or one that waits
        uint256 shares = _leaving[exit.season][controller];
        exit.shares = (exit.shares + shares).toUint208();
        exit.assets += uint256(paidOut.assets).mulDiv(shares, paidOut.shares);
        exit.season = 0;
    }

    function _claim(Exit memory exit, uint256 shares, uint256 assets, address receiver, address controller) private {
        _requireOperator(controller);
        (exit.shares, exit.assets) = (uint208(exit.shares - shares), exit.assets - assets);
        _exits[controller] = exit;
        emit Withdraw(_msgSender(), receiver, controller, assets, shares);
        _payTo(receiver, assets);
    }

    function _requireOperator(address controller) private view {
        address sender = _msgSender();
        if (controller != sender && !_operators[controller][sender])
            revert IRiskPool.Pools_NotOperator(controller, sender);
    }
}
