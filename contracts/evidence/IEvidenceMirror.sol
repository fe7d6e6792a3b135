// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {AepId, Anchor, AnchorState, FeedId} from "./IEvidenceRegistry.sol";

/// @title A copy of final evidence on a second chain
/// @notice An entry of the outbox counts once two witnesses agree on it: the bridge has delivered it, and a quorum of the
/// home chain's operators has signed it. A `FeedAggregator` or an `EvidenceGateway` takes a mirror in place of a registry.
/// Neither witness can forge alone, but each can stop the mirror. So silence does not mean that nothing happened.
/// @dev Operators sign the EIP-712 data `Witness(uint256 homeChainId,address outbox,bytes32 entryHash)` under the domain
/// ("Nexus Mirror", "1", the second chain's ID, the mirror). The signatures of a report would not do: they do not say
/// that its pack became final.
interface IEvidenceMirror {
    /// @notice The bridge has delivered an entry. It does not count yet, and may be false.
    event Bridged(uint64 indexed number, bytes32 entryHash);
    /// @notice An entry counts. For a hand-over, `feedId`, `aepId` and `state` are 0.
    /// @param committee the hash of the committee that must witness the next entry
    event Accepted(
        uint64 indexed number,
        FeedId indexed feedId,
        AepId indexed aepId,
        AnchorState state,
        bytes32 committee
    );

    /// @notice The route's destination is another chain than this one.
    error Mirror_OtherChain(uint256 destinationChainId, uint256 chainId);
    /// @notice The route's destination has another domain than its mailbox.
    error Mirror_OtherDomain(uint32 destinationDomain, uint32 mailboxDomain);
    /// @notice The route's security module has no code on this chain.
    error Mirror_NoSecurityModule(address securityModule);
    /// @notice Only the mailbox delivers messages.
    error Mirror_NotMailbox(address caller);
    /// @notice The message is not from the outbox on the home chain.
    error Mirror_NotOutbox(uint32 origin, bytes32 sender);
    /// @notice The bridge has not delivered this entry.
    error Mirror_NotBridged(bytes32 entryHash);
    /// @notice The entry is not the next one.
    error Mirror_OutOfOrder(uint64 number, uint64 next);
    /// @notice The operators and the quorum are not the committee that must witness this entry.
    error Mirror_OtherCommittee(bytes32 given, bytes32 committee);
    /// @notice Each operator needs exactly one place among the signatures.
    error Mirror_SignaturesMismatch(uint256 operators, uint256 signatures);
    /// @notice Fewer operators than the quorum have signed this entry.
    error Mirror_QuorumMissed(uint256 signatures, uint256 quorum);
    /// @notice The bridge has announced a retraction. Nothing can be read until the entry with its number is accepted.
    error Mirror_RetractionPending(uint64 number, uint64 accepted);

    /// @notice Notes that the bridge has delivered an entry, in any order. Only the mailbox can call. It takes no ether,
    /// because none could leave again.
    /// @param origin the bridge's number for the chain that the message comes from
    /// @param sender the contract that sent the message, padded on the left
    /// @param message eight bytes with the number of the outbox's last retraction, or 0, and then the bytes of an `Entry`
    /// @custom:reverts Mirror_NotMailbox, Mirror_NotOutbox
    function handle(uint32 origin, bytes32 sender, bytes calldata message) external;

    /// @notice Makes the next entry count. Anyone can call: only the two witnesses matter.
    /// @param body the bytes of an `Entry`, as in the outbox's `Sent`
    /// @param operators the committee that `committee` is the hash of, in the registry's order
    /// @param quorum that committee's quorum
    /// @param signatures for each operator its 65 bytes, or none. A wrong signature counts as none.
    /// @custom:reverts Mirror_NotBridged, Mirror_OutOfOrder, Mirror_OtherCommittee, Mirror_SignaturesMismatch,
    /// Mirror_QuorumMissed
    function accept(
        bytes calldata body,
        address[] calldata operators,
        uint8 quorum,
        bytes[] calldata signatures
    ) external;

    /// @notice Returns `Final`, `Upheld` or `Void` for a pack that was accepted, and otherwise `None`.
    /// @param aepId the ID of the evidence pack
    /// @custom:reverts Mirror_RetractionPending
    function stateOf(AepId aepId) external view returns (AnchorState);

    /// @notice Returns what the registry said about a pack when it was last sent.
    /// @param aepId the ID of the evidence pack
    /// @return feedId the feed that the pack belongs to
    /// @return the anchor; its `feedIndex` is the registry's
    /// @return its state
    /// @custom:reverts Mirror_RetractionPending, Evidence_UnknownAep
    function evidenceOf(AepId aepId) external view returns (FeedId feedId, Anchor memory, AnchorState);

    /// @notice Returns the feed's latest accepted anchor. Of those whose windows end last, it has the highest sequence.
    /// As at home, a void anchor stays the latest until it is replaced.
    /// @param feedId the ID of the feed
    /// @return the anchor
    /// @return its state
    /// @custom:reverts Mirror_RetractionPending, Evidence_UnknownFeed
    function latestOf(FeedId feedId) external view returns (Anchor memory, AnchorState);

    /// @notice Returns the EIP-712 digest that operators sign for an entry.
    /// @param entryHash keccak256 of the entry's bytes
    function witnessDigest(bytes32 entryHash) external view returns (bytes32);

    /// @notice Returns whether the bridge has delivered an entry.
    /// @param entryHash keccak256 of the entry's bytes
    function isBridged(bytes32 entryHash) external view returns (bool);

    /// @notice Returns the number of the last accepted entry, or 0.
    function count() external view returns (uint64);

    /// @notice Returns the highest number of a retraction that the bridge has announced, or 0. Reads revert while `count` is lower.
    function doubtedUntil() external view returns (uint64);

    /// @notice Returns the hash of the committee that must witness the next entry.
    function committee() external view returns (bytes32);

    /// @notice Returns the outbox's address on the home chain.
    function outbox() external view returns (address);

    /// @notice Returns the ID of the home chain.
    function homeChainId() external view returns (uint256);

    /// @notice Returns the bridge's number for the home chain.
    function homeDomain() external view returns (uint32);

    /// @notice Returns the mailbox on this chain.
    function mailbox() external view returns (address);

    /// @notice Returns the contract with which the mailbox checks messages to this mirror, or 0 for the mailbox's default.
    function interchainSecurityModule() external view returns (address);
}
