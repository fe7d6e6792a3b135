// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {Inbox} from "../capital/distribution/Inbox.sol";
import {ICommonsInflow, InflowSource} from "../funding/commons/ICommonsInflow.sol";
import {IFiatAccounts, Recipient, RecipientId} from "./IFiatAccounts.sol";

/// @title Money of recipients, and bonds of providers
abstract contract FiatAccounts is IFiatAccounts, ReentrancyGuardTransient {
    using SafeERC20 for IERC20;

    /// @inheritdoc IFiatAccounts
    ICommonsInflow public immutable commons;
    /// @dev Each recipient's account is a clone of it. Its owner, this contract, is part of its code.
    address internal immutable INBOX = address(new Inbox());

    /// @inheritdoc IFiatAccounts
    mapping(RecipientId recipientId => mapping(IERC20 asset => uint256)) public owedOf;
    /// @inheritdoc IFiatAccounts
    mapping(IERC20 asset => mapping(address provider => uint256)) public balanceOf;
    /// @inheritdoc IFiatAccounts
    mapping(IERC20 asset => mapping(address provider => uint256)) public debtOf;

    constructor(ICommonsInflow commons_) {
        commons = commons_;
    }

    /// @inheritdoc IFiatAccounts
    function collect(Recipient calldata recipient, IERC20 asset) external nonReentrant {
        _collect(recipientIdOf(recipient), asset);
    }

    /// @inheritdoc IFiatAccounts
    function deposit(IERC20 asset, address provider, uint256 assets) external nonReentrant {
        uint256 before = asset.balanceOf(address(this));
        asset.safeTransferFrom(msg.sender, address(this), assets);
        uint256 received = asset.balanceOf(address(this)) - before;
        balanceOf[asset][provider] += received;
        emit Deposited(asset, provider, received);
    }

    /// @inheritdoc IFiatAccounts
    function withdraw(IERC20 asset, uint256 assets) external nonReentrant {
        _take(asset, msg.sender, assets);
        emit Withdrawn(asset, msg.sender, assets);
        asset.safeTransfer(msg.sender, assets);
    }

    /// @inheritdoc IFiatAccounts
    function forward(IERC20 asset) external nonReentrant {
        uint256 assets = balanceOf[asset][address(commons)];
        balanceOf[asset][address(commons)] = 0;
        asset.forceApprove(address(commons), assets);
        commons.deposit(asset, assets, InflowSource.Slash, bytes32(uint256(uint160(address(this)))));
    }

    /// @inheritdoc IFiatAccounts
    function accountOf(RecipientId recipientId) public view returns (address) {
        return Clones.predictDeterministicAddress(INBOX, RecipientId.unwrap(recipientId));
    }

    /// @inheritdoc IFiatAccounts
    function recipientIdOf(Recipient calldata recipient) public pure returns (RecipientId) {
        return RecipientId.wrap(keccak256(abi.encode(recipient)));
    }

    function _collect(RecipientId recipientId, IERC20 asset) internal {
        address account = accountOf(recipientId);
        if (asset.balanceOf(account) == 0) return;
        if (account.code.length == 0) Clones.cloneDeterministic(INBOX, RecipientId.unwrap(recipientId));
        uint256 before = asset.balanceOf(address(this));
        Inbox(account).empty(asset);
        uint256 assets = asset.balanceOf(address(this)) - before;
        owedOf[recipientId][asset] += assets;
        emit Collected(recipientId, asset, assets);
    }

    /// @dev INV-FIAT-11: a provider can use only what exceeds its debts.
    function _take(IERC20 asset, address provider, uint256 assets) internal {
        uint256 balance = balanceOf[asset][provider];
        uint256 free = Math.saturatingSub(balance, debtOf[asset][provider]);
        if (free < assets) revert Fiat_BalanceTooSmall(provider, free, assets);
        balanceOf[asset][provider] = balance - assets;
    }
}
