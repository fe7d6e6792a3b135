// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";

import {EvidenceMirror} from "./EvidenceMirror.sol";
import {IEvidenceHolds} from "./IEvidenceHolds.sol";
import {Entry, IEvidenceOutbox, Route} from "./IEvidenceOutbox.sol";
import {AepId, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";
import {IMailbox} from "./IMailbox.sol";

/// @title Sends final evidence to its mirror on a second chain
contract EvidenceOutbox is IEvidenceOutbox {
    address private constant SINGLETON_FACTORY = 0x914d7Fec6aaC8cd542e72Bca78B30650d45643d7;
    /// @dev The gas that the fee buys for the mirror's `handle`, which fills a new slot. Under Amsterdam's prices
    /// that alone takes about 110,000, and the bridge's default is 50,000.
    uint256 private constant HANDLE_GAS = 150_000;

    /// @inheritdoc IEvidenceOutbox
    IEvidenceRegistry public immutable registry;
    /// @inheritdoc IEvidenceOutbox
    address public immutable mirror;
    IMailbox private immutable MAILBOX;
    uint32 private immutable DESTINATION_DOMAIN;

    /// @inheritdoc IEvidenceOutbox
    uint64 public count;
    uint64 private _lastRetraction;
    /// @inheritdoc IEvidenceOutbox
    bytes32 public committee;
    /// @inheritdoc IEvidenceOutbox
    mapping(AepId aepId => AnchorState) public sentAs;
    mapping(FeedId feedId => bool) private _isCarried;
    mapping(bytes32 entryHash => bool) private _isSent;
    Route private _route;

    constructor(Route memory route_) {
        if (route_.home.chainId != block.chainid) revert Outbox_OtherChain(route_.home.chainId, block.chainid);
        uint32 domain = route_.home.mailbox.localDomain();
        if (route_.home.domain != domain) revert Outbox_OtherDomain(route_.home.domain, domain);
        if (!_voidsFalseEvidence(route_.registry)) revert Outbox_RegistryTooOld(address(route_.registry));
        bytes32 inForce = _committeeOf(route_.registry);
        if (route_.firstCommittee != inForce) revert Outbox_OtherCommittee(route_.firstCommittee, inForce);
        if (route_.feeds.length == 0) revert Outbox_NoFeeds();
        for (uint256 i = 0; i < route_.feeds.length; ++i) {
            if (_isCarried[route_.feeds[i]]) revert Outbox_RepeatedFeed(route_.feeds[i]);
            _isCarried[route_.feeds[i]] = true;
        }

        bytes memory creation = bytes.concat(type(EvidenceMirror).creationCode, abi.encode(route_, address(this)));
        mirror = Create2.computeAddress(0, keccak256(creation), SINGLETON_FACTORY);
        registry = route_.registry;
        MAILBOX = route_.home.mailbox;
        DESTINATION_DOMAIN = route_.destination.domain;
        committee = inForce;
        _route = route_;
    }

    /// @inheritdoc IEvidenceOutbox
    function send(AepId aepId) external payable {
        Entry memory entry = _nextEntry(aepId);
        sentAs[aepId] = entry.state;
        if (entry.state == AnchorState.Void) _lastRetraction = entry.number;
        _append(entry);
    }

    /// @inheritdoc IEvidenceOutbox
    function handOver(AepId aepId) external payable {
        Entry memory entry = _nextHandOver();
        if (!_isOfCommitteeInForce(aepId)) revert Outbox_FormerCommittee(aepId);
        _append(entry);
    }

    /// @inheritdoc IEvidenceOutbox
    function resend(bytes calldata body) external payable {
        bytes32 entryHash = keccak256(body);
        if (!_isSent[entryHash]) revert Outbox_NotSent(entryHash);
        AepId aepId = abi.decode(body, (Entry)).aepId;
        // The message could not announce a retraction that is not sent yet.
        if (AepId.unwrap(aepId) != 0 && sentAs[aepId] != AnchorState.Void) {
            (, , AnchorState state) = registry.evidenceOf(aepId);
            if (state == AnchorState.Void) revert Outbox_NotFinal(aepId, state);
        }
        _dispatch(body);
    }

    /// @inheritdoc IEvidenceOutbox
    function quote(AepId aepId) external view returns (uint256 feeWei) {
        Entry memory entry = AepId.unwrap(aepId) == 0 ? _nextHandOver() : _nextEntry(aepId);
        return _feeOf(_messageOf(abi.encode(entry)));
    }

    /// @inheritdoc IEvidenceOutbox
    function route() external view returns (Route memory) {
        return _route;
    }

    /// @dev INV-EV-32
    function _nextEntry(AepId aepId) private view returns (Entry memory entry) {
        entry.number = count + 1;
        entry.committee = committee;
        bytes32 inForce = _committeeOf(registry);
        if (inForce != entry.committee && _isOfCommitteeInForce(aepId)) entry.committee = inForce;
        entry.aepId = aepId;
        (entry.feedId, entry.anchor, entry.state) = registry.evidenceOf(aepId);
        if (!_isCarried[entry.feedId]) revert Outbox_OtherFeed(entry.feedId);
        AnchorState sent = sentAs[aepId];
        if (sent == AnchorState.None) {
            if (entry.state != AnchorState.Final && entry.state != AnchorState.Upheld)
                revert Outbox_NotFinal(aepId, entry.state);
        } else if (sent == AnchorState.Void || entry.state != AnchorState.Void) {
            revert Outbox_AlreadySent(aepId, sent);
        }
    }

    function _nextHandOver() private view returns (Entry memory entry) {
        entry.number = count + 1;
        entry.committee = _committeeOf(registry);
        if (entry.committee == committee) revert Outbox_SameCommittee(committee);
    }

    /// @dev INV-EV-36. Only the committee that an entry names can sign the next one, so naming one that never comes
    /// online would end the mirror. A pack in any state shows that a quorum has signed.
    function _isOfCommitteeInForce(AepId aepId) private view returns (bool) {
        return IEvidenceHolds(address(registry)).timeline(aepId).configVersion == registry.currentConfigVersion();
    }

    function _append(Entry memory entry) private {
        bytes memory body = abi.encode(entry);
        bytes32 entryHash = keccak256(body);
        count = entry.number;
        committee = entry.committee;
        _isSent[entryHash] = true;
        emit Sent(entry.number, entryHash, body);
        _dispatch(body);
    }

    function _dispatch(bytes memory body) private {
        bytes memory message = _messageOf(body);
        uint256 feeWei = _feeOf(message);
        if (msg.value < feeWei) revert Outbox_FeeShort(msg.value, feeWei);
        // Some of the bridge's hooks refuse ether above the fee, and others keep it.
        MAILBOX.dispatch{value: feeWei}(DESTINATION_DOMAIN, _recipient(), message, _options());
        if (msg.value > feeWei) Address.sendValue(payable(msg.sender), msg.value - feeWei);
    }

    /// @dev INV-EV-35. Otherwise anyone could resend a lost value without its lost retraction, and have it read.
    function _messageOf(bytes memory body) private view returns (bytes memory) {
        return abi.encodePacked(_lastRetraction, body);
    }

    function _feeOf(bytes memory message) private view returns (uint256) {
        return MAILBOX.quoteDispatch(DESTINATION_DOMAIN, _recipient(), message, _options());
    }

    function _recipient() private view returns (bytes32) {
        return bytes32(uint256(uint160(mirror)));
    }

    /// @dev A hook that takes less than it quoted refunds the caller. By default it would refund the outbox, which takes no ether.
    function _options() private view returns (bytes memory) {
        return abi.encodePacked(uint16(1), uint256(0), HANDLE_GAS, msg.sender);
    }

    function _committeeOf(IEvidenceRegistry source) private view returns (bytes32) {
        (address[] memory operators, uint8 quorum, , ) = source.configuration(source.currentConfigVersion());
        return keccak256(abi.encode(operators, quorum));
    }

    /// @dev Too little gas for this call can only make the deployment fail.
    function _voidsFalseEvidence(IEvidenceRegistry source) private view returns (bool) {
        try IEvidenceHolds(address(source)).holdSeconds() returns (uint40) {
            return true;
        } catch {
            return false;
        }
    }
}
