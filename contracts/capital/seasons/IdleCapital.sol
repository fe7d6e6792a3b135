// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20, IERC4626} from "@openzeppelin/contracts/interfaces/IERC4626.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";

import {IIdleCapital} from "./IIdleCapital.sol";
import {ISeasonPool} from "./ISeasonPool.sol";

/// @title Lends capital that no cover needs at present to an ERC-4626 vault
/// @dev It holds the vault's shares, and no assets between calls. The pool never talks to the vault itself.
contract IdleCapital is IIdleCapital, AccessManaged {
    using SafeERC20 for IERC20;

    /// @dev Shares must be worth what was paid for them, but for a thousandth. An empty vault can be made to give fewer.
    uint256 internal constant MAX_PRICE_LOSS = 1_000;

    ISeasonPool public immutable pool;
    IERC20 private immutable _token;

    /// @inheritdoc IIdleCapital
    IERC4626 public vault;

    /// @dev The pool builds it.
    constructor(address authority, IERC20 token) AccessManaged(authority) {
        pool = ISeasonPool(_msgSender());
        _token = token;
    }

    /// @inheritdoc IIdleCapital
    function setVault(IERC4626 newVault) external restricted {
        if (!pool.areLimitsOpen()) revert Idle_VaultFixed(pool.season());
        uint256 lent = pool.idleAssets();
        if (lent != 0) revert Idle_NotReturned(lent);
        address asset = newVault.asset();
        if (asset != address(_token)) revert Idle_WrongAsset(address(newVault), asset);
        vault = newVault;
        emit IdleVaultSet(address(newVault));
    }

    /// @inheritdoc IIdleCapital
    function lend(uint256 assets) external restricted {
        if (!_isRunning()) revert Idle_SeasonNotRunning(pool.season());
        pool.lendIdle(assets);
        _token.forceApprove(address(vault), assets);
        uint256 worth = vault.convertToAssets(vault.deposit(assets, address(this)));
        if (worth < assets - assets / MAX_PRICE_LOSS) revert Idle_BadPrice(assets, worth);
    }

    /// @inheritdoc IIdleCapital
    function takeBack() external {
        if (_isRunning()) _checkCanCall(_msgSender(), _msgData());
        pool.returnIdle();
    }

    /// @inheritdoc IIdleCapital
    /// @dev Nor can the caller make the vault run out of gas and have the payout go on: that takes 64 times the gas of the rest of
    /// the payout, more than a transaction can have.
    function giveBack() external returns (uint256 returnedAssets, bool isAll) {
        if (_msgSender() != address(pool)) revert Idle_NotPool(_msgSender());
        address from = address(vault);
        uint256 shares = _ask(from, abi.encodeCall(IERC4626.maxRedeem, (address(this))));
        LowLevelCall.callNoReturn(from, abi.encodeCall(IERC4626.redeem, (shares, address(this), address(this))));
        isAll = _ask(from, abi.encodeCall(IERC20.balanceOf, (address(this)))) == 0;
        returnedAssets = _token.balanceOf(address(this));
        _token.safeTransfer(address(pool), returnedAssets);
    }

    function _isRunning() private view returns (bool) {
        return !pool.isOpen() && block.timestamp < pool.endsAt(pool.season());
    }

    /// @dev The vault's answer; without an answer the largest number, which is nobody's balance.
    function _ask(address from, bytes memory question) private view returns (uint256) {
        (bool answered, bytes32 answer, ) = LowLevelCall.staticcallReturn64Bytes(from, question);
        return answered ? uint256(answer) : type(uint256).max;
    }
}
