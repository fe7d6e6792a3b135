// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {ICoverPools, Offer, PoolState} from "../cover/ICoverPools.sol";
import {FiatAccounts} from "./FiatAccounts.sol";
import {Recipient, RecipientId} from "./IFiatAccounts.sol";
import {Group, GroupState, IGroupCovers, ListProof, SumRoot} from "./IGroupCovers.sol";

/// @title One cover for many people without keys
abstract contract GroupCovers is IGroupCovers, FiatAccounts {
    /// @dev A cover's ID is its pool's ID, plus an index in these bits.
    uint256 private constant INDEX_MASK = type(uint16).max;
    bytes1 private constant LEAF = 0x00;
    bytes1 private constant PARENT = 0x01;

    /// @inheritdoc IGroupCovers
    ICoverPools public immutable pools;

    /// @inheritdoc IGroupCovers
    mapping(RecipientId recipientId => mapping(IERC20 asset => uint256)) public spentOf;
    mapping(RecipientId groupId => uint256) private _enrolledAssets;
    mapping(RecipientId groupId => uint256) private _releasedAssets;
    /// @dev By a list's hash: the hash of its whole root.
    mapping(RecipientId groupId => mapping(bytes32 hash => bytes32)) private _roots;

    constructor(ICoverPools pools_) {
        pools = pools_;
    }

    /// @inheritdoc IGroupCovers
    function enrol(address initiator, address approver, uint256 coverId, SumRoot calldata members) external {
        _enrol(Group(initiator, approver, msg.sender, coverId), members);
    }

    /// @inheritdoc IGroupCovers
    function onERC1155Received(
        address seller,
        address,
        uint256 coverId,
        uint256 units,
        bytes calldata data
    ) external returns (bytes4) {
        if (msg.sender != address(pools) || units != 0) revert Runs_TransferRefused(msg.sender, units);
        (address initiator, address approver, SumRoot memory members) = abi.decode(data, (address, address, SumRoot));
        _enrol(Group(initiator, approver, seller, coverId), members);
        return this.onERC1155Received.selector;
    }

    /// @inheritdoc IGroupCovers
    function releaseSurplus(Group calldata group) external nonReentrant returns (uint256 assets) {
        RecipientId groupId = groupIdOf(group);
        IERC20 asset = _poolOf(group.coverId).asset;
        _collectCover(groupId, group.coverId);
        _collect(groupId, asset);
        assets = groupOf(group).surplusAssets;
        if (assets == 0) revert Runs_NoSurplus(groupId);
        _releasedAssets[groupId] += assets;
        _spend(groupId, asset, assets);
        balanceOf[asset][group.seller] += assets;
        emit SurplusReleased(groupId, group.seller, assets);
    }

    /// @inheritdoc IGroupCovers
    function insuredOf(
        RecipientId groupId,
        bytes32 member,
        uint128 assets,
        ListProof calldata proof
    ) external view returns (uint256) {
        SumRoot memory node = SumRoot(sha256(abi.encodePacked(LEAF, member, assets)), assets, 1);
        for (uint256 i; i < proof.siblings.length; ++i) {
            SumRoot memory sibling = proof.siblings[i];
            node = (proof.path >> i) & 1 == 1 ? _parentOf(sibling, node) : _parentOf(node, sibling);
        }
        node.hash = sha256(bytes.concat(_pack(node), proof.tail));
        return isEnrolled(groupId, node) ? assets : 0;
    }

    /// @inheritdoc IGroupCovers
    function isEnrolled(RecipientId groupId, SumRoot memory members) public view returns (bool) {
        return _roots[groupId][members.hash] == keccak256(_pack(members));
    }

    /// @inheritdoc IGroupCovers
    function groupOf(Group calldata group) public view returns (GroupState memory state) {
        RecipientId groupId = groupIdOf(group);
        address account = accountOf(groupId);
        IERC20 asset = _poolOf(group.coverId).asset;
        uint256 unspent = owedOf[groupId][asset] + asset.balanceOf(account) + pools.collectable(group.coverId, account);
        state.coverAssets = _coverOf(groupId, group.coverId);
        state.enrolledAssets = _enrolledAssets[groupId];
        state.receivedAssets = unspent + spentOf[groupId][asset];
        if (state.coverAssets == 0 || block.timestamp < enrolmentEndOf(group.coverId)) return state;
        // INV-RUN-3: this share and each member's are rounded down, so together they never exceed what was received
        uint256 share = Math.mulDiv(state.receivedAssets, state.coverAssets - state.enrolledAssets, state.coverAssets);
        state.surplusAssets = Math.min(unspent, Math.saturatingSub(share, _releasedAssets[groupId]));
    }

    /// @inheritdoc IGroupCovers
    function enrolmentEndOf(uint256 coverId) public view returns (uint256) {
        Offer memory offer = pools.coverOf(coverId).offer;
        return Math.min(offer.from - offer.waitingSeconds, _poolOf(coverId).endsAt);
    }

    /// @inheritdoc IGroupCovers
    function groupIdOf(Group memory group) public pure returns (RecipientId) {
        bytes32 id = keccak256(abi.encode("Nexus group", group.seller, group.coverId));
        return _idOf(group.initiator, group.approver, id);
    }

    /// @dev Moves what a cover has paid from the pool to the account.
    function _collectCover(RecipientId recipientId, uint256 coverId) internal {
        address account = accountOf(recipientId);
        if (pools.collectable(coverId, account) != 0) pools.collect(coverId, account, account);
    }

    function _spend(RecipientId recipientId, IERC20 asset, uint256 assets) internal {
        owedOf[recipientId][asset] -= assets;
        spentOf[recipientId][asset] += assets;
    }

    function _coverOf(RecipientId recipientId, uint256 coverId) internal view returns (uint256) {
        return IERC1155(address(pools)).balanceOf(accountOf(recipientId), coverId);
    }

    function _idOf(address initiator, address approver, bytes32 id) internal pure returns (RecipientId) {
        return RecipientId.wrap(keccak256(abi.encode(Recipient(initiator, approver, id))));
    }

    function _requireOfficers(address initiator, address approver) internal pure {
        if (initiator == approver || initiator == address(0) || approver == address(0))
            revert Runs_NotTwoOfficers(initiator, approver);
    }

    /// @dev INV-RUN-2
    function _enrol(Group memory group, SumRoot memory members) private {
        _requireOfficers(group.initiator, group.approver);
        if (members.total == 0 || members.count == 0) revert Runs_EmptyList(members.hash);
        RecipientId groupId = groupIdOf(group);
        if (_roots[groupId][members.hash] != 0) revert Runs_AlreadyEnrolled(groupId, members.hash);
        uint256 endsAt = enrolmentEndOf(group.coverId);
        if (block.timestamp >= endsAt) revert Runs_EnrolmentEnded(group.coverId, endsAt);
        uint256 enrolled = _enrolledAssets[groupId] + members.total;
        uint256 cover = _coverOf(groupId, group.coverId);
        if (enrolled > cover) revert Runs_MoreMembersThanCover(groupId, enrolled, cover);

        _enrolledAssets[groupId] = enrolled;
        _roots[groupId][members.hash] = keccak256(_pack(members));
        emit Enrolled(groupId, group.coverId, group.seller, group.initiator, group.approver, members);
        // INV-RUN-3: with code, the account refuses transfers. Units that have paid out elsewhere would dilute its members.
        if (accountOf(groupId).code.length == 0) Clones.cloneDeterministic(INBOX, RecipientId.unwrap(groupId));
    }

    function _poolOf(uint256 coverId) private view returns (PoolState memory) {
        return pools.poolOf(coverId & ~INDEX_MASK);
    }

    function _parentOf(SumRoot memory left, SumRoot memory right) private pure returns (SumRoot memory) {
        bytes32 hash = sha256(bytes.concat(PARENT, _pack(left), _pack(right)));
        return SumRoot(hash, left.total + right.total, left.count + right.count);
    }

    function _pack(SumRoot memory node) private pure returns (bytes memory) {
        return abi.encodePacked(node.hash, node.total, node.count);
    }
}
