// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";

import {IEvidenceMirror} from "./IEvidenceMirror.sol";
import {Entry, Route} from "./IEvidenceOutbox.sol";
import {AepId, Anchor, AnchorState, FeedId, IEvidenceRegistry} from "./IEvidenceRegistry.sol";

/// @title A copy of final evidence on a second chain
/// @dev Immutable, holds nothing, and calls nobody but precompiles once it is deployed.
contract EvidenceMirror is IEvidenceMirror, EIP712 {
    struct Copy {
        // slot 0
        FeedId feedId;
        // slot 1: 8 + 5 + 5 + 5 + 4 + 3 + 1 + 1 bytes
        Anchor anchor;
        // slot 2
        AnchorState state;
    }

    bytes32 private constant WITNESS_TYPEHASH = keccak256(
        "Witness(uint256 homeChainId,address outbox,bytes32 entryHash)"
    );

    /// @inheritdoc IEvidenceMirror
    address public immutable outbox;
    /// @inheritdoc IEvidenceMirror
    uint256 public immutable homeChainId;
    /// @inheritdoc IEvidenceMirror
    uint32 public immutable homeDomain;
    /// @inheritdoc IEvidenceMirror
    address public immutable mailbox;
    /// @inheritdoc IEvidenceMirror
    address public immutable interchainSecurityModule;

    /// @inheritdoc IEvidenceMirror
    uint64 public count;
    /// @inheritdoc IEvidenceMirror
    uint64 public doubtedUntil;
    /// @inheritdoc IEvidenceMirror
    bytes32 public committee;
    /// @inheritdoc IEvidenceMirror
    mapping(bytes32 entryHash => bool) public isBridged;
    mapping(AepId aepId => Copy) private _copies;
    mapping(FeedId feedId => AepId) private _latest;

    /// @param outbox_ where Safe's singleton factory creates the outbox of this route on the home chain
    constructor(Route memory route, address outbox_) EIP712("Nexus Mirror", "1") {
        if (route.destination.chainId != block.chainid)
            revert Mirror_OtherChain(route.destination.chainId, block.chainid);
        uint32 domain = route.destination.mailbox.localDomain();
        if (route.destination.domain != domain) revert Mirror_OtherDomain(route.destination.domain, domain);
        if (route.securityModule != address(0) && route.securityModule.code.length == 0)
            revert Mirror_NoSecurityModule(route.securityModule);
        outbox = outbox_;
        homeChainId = route.home.chainId;
        homeDomain = route.home.domain;
        mailbox = address(route.destination.mailbox);
        interchainSecurityModule = route.securityModule;
        committee = route.firstCommittee;
    }

    /// @inheritdoc IEvidenceMirror
    function handle(uint32 origin, bytes32 sender, bytes calldata message) external {
        if (msg.sender != mailbox) revert Mirror_NotMailbox(msg.sender);
        if (origin != homeDomain || uint256(sender) != uint160(outbox)) revert Mirror_NotOutbox(origin, sender);
        uint64 lastRetraction = uint64(bytes8(message[:8]));
        bytes calldata body = message[8:];
        Entry memory entry = abi.decode(body, (Entry));
        bytes32 entryHash = keccak256(body);
        isBridged[entryHash] = true;
        if (lastRetraction > doubtedUntil) doubtedUntil = lastRetraction;
        emit Bridged(entry.number, entryHash);
    }

    /// @inheritdoc IEvidenceMirror
    /// @dev INV-EV-33, INV-EV-34
    function accept(
        bytes calldata body,
        address[] calldata operators,
        uint8 quorum,
        bytes[] calldata signatures
    ) external {
        bytes32 entryHash = keccak256(body);
        if (!isBridged[entryHash]) revert Mirror_NotBridged(entryHash);
        Entry memory entry = abi.decode(body, (Entry));
        if (entry.number != count + 1) revert Mirror_OutOfOrder(entry.number, count + 1);
        _requireQuorum(witnessDigest(entryHash), operators, quorum, signatures);

        count = entry.number;
        committee = entry.committee;
        if (AepId.unwrap(entry.aepId) != 0) _store(entry);
        emit Accepted(entry.number, entry.feedId, entry.aepId, entry.state, entry.committee);
    }

    /// @inheritdoc IEvidenceMirror
    function stateOf(AepId aepId) external view returns (AnchorState) {
        return _read(aepId).state;
    }

    /// @inheritdoc IEvidenceMirror
    function evidenceOf(AepId aepId) external view returns (FeedId feedId, Anchor memory, AnchorState) {
        Copy storage copy = _read(aepId);
        if (copy.state == AnchorState.None) revert IEvidenceRegistry.Evidence_UnknownAep(aepId);
        return (copy.feedId, copy.anchor, copy.state);
    }

    /// @inheritdoc IEvidenceMirror
    function latestOf(FeedId feedId) external view returns (Anchor memory, AnchorState) {
        Copy storage copy = _read(_latest[feedId]);
        if (copy.state == AnchorState.None) revert IEvidenceRegistry.Evidence_UnknownFeed(feedId);
        return (copy.anchor, copy.state);
    }

    /// @inheritdoc IEvidenceMirror
    function witnessDigest(bytes32 entryHash) public view returns (bytes32) {
        return _hashTypedDataV4(keccak256(abi.encode(WITNESS_TYPEHASH, homeChainId, outbox, entryHash)));
    }

    /// @dev Anyone can send old packs, so the latest must not depend on the order of entries.
    function _store(Entry memory entry) private {
        Anchor memory anchor = entry.anchor;
        _copies[entry.aepId] = Copy({feedId: entry.feedId, anchor: anchor, state: entry.state});
        Anchor storage latest = _copies[_latest[entry.feedId]].anchor;
        bool isLater = anchor.to == latest.to ? anchor.sequence > latest.sequence : anchor.to > latest.to;
        if (isLater) _latest[entry.feedId] = entry.aepId;
    }

    /// @dev INV-EV-35. Otherwise a quorum could keep its false value readable by not signing the retraction.
    function _read(AepId aepId) private view returns (Copy storage) {
        if (count < doubtedUntil) revert Mirror_RetractionPending(doubtedUntil, count);
        return _copies[aepId];
    }

    /// @dev Nobody counts twice: the outbox hashes only the registry's lists, whose operators are distinct and not 0. A
    /// signature that is malformed recovers to 0.
    function _requireQuorum(
        bytes32 digest,
        address[] calldata operators,
        uint8 quorum,
        bytes[] calldata signatures
    ) private view {
        bytes32 given = keccak256(abi.encode(operators, quorum));
        if (given != committee) revert Mirror_OtherCommittee(given, committee);
        if (signatures.length != operators.length)
            revert Mirror_SignaturesMismatch(operators.length, signatures.length);
        uint256 signed = 0;
        for (uint256 i = 0; i < operators.length; ++i) {
            (address signer, , ) = ECDSA.tryRecoverCalldata(digest, signatures[i]);
            if (signer == operators[i]) ++signed;
        }
        if (signed < quorum) revert Mirror_QuorumMissed(signed, quorum);
    }
}
