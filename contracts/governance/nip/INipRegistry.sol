// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Version} from "../../registry/Version.sol";

/// @notice Number of a Nexus improvement proposal, counted from 1.
type NipId is uint256;

/// @notice keccak256 of a specification's name.
type SpecId is bytes32;

/// @dev `Rejected`, `Withdrawn` and `Superseded` never change. `Final` becomes `Superseded` by time alone.
enum NipState {
    None,
    Draft,
    Review,
    LastCall,
    Vote,
    Final,
    Rejected,
    Withdrawn,
    Superseded
}

struct Nip {
    // slot 0
    SpecId specId;
    // slot 1
    bytes32 specHash; // of the whole text of the specification
    // slot 2: 20 + 6 + 4 + 1 + 1 = 32 bytes
    address author;
    Version version; // the one it would bring into force
    uint32 activationSeconds; // from the outcome to being in force
    NipState state; // as stored: `stateOf` says Superseded, too
    uint8 sendBacks;
    // slot 3: 20 + 5 + 4 bytes
    address reviewedBy; // who opened the review; the same hand does not close it
    uint40 enteredAt; // since when it is in its state, or since its text last changed
    uint32 place; // in the versions of its specification, from 1; 0 before it is final
}

/// @notice A proposal as its author submits it.
struct Draft {
    string specName; // at most 64 bytes, for example `standards/report`
    Version version; // right after the latest accepted one; 1.0.0 for a specification that has none
    bytes32 specHash;
    uint32 activationSeconds; // at most a year; at least 30 days when the major version rises
    string uri; // where the text can be read
}

/// @notice One line of a specification's history.
// The linter takes a Version for a whole word; it is six bytes.
// solhint-disable-next-line gas-struct-packing
struct SpecVersion {
    // slot 0: 8 + 6 + 5 + 1 = 20 bytes
    uint64 nip; // NipId
    Version version;
    uint40 inForceFrom;
    bool compatible; // with the version before it
    // slot 1
    bytes32 specHash;
}

/// @title Nexus improvement proposals, and which version of each specification is in force
/// @notice `Draft → Review → LastCall → Vote → Final | Rejected`, each with a minimum time. The author can withdraw a
/// proposal until the vote. A version becomes `Superseded` when the next one comes into force. Every step records the
/// hash of its reason, which must not be empty.
/// @dev An editor checks the form and a maintainer of the specification checks the substance; neither decides. The vote
/// takes place elsewhere (the NVM, or a rail's governor), and the holder of a role records its outcome here. Editors
/// and maintainers cannot block a proposal by silence, because after SILENCE_SECONDS in a state its author can move it
/// on. They can send it back at most three times.
interface INipRegistry {
    event NipSubmitted(NipId indexed nipId, SpecId indexed specId, address indexed author, Draft draft);
    event NipRevised(NipId indexed nipId, bytes32 specHash, string uri, bytes32 reasonHash);
    /// @dev Not emitted for Superseded, which needs no transaction: see `VersionScheduled`.
    event NipMoved(NipId indexed nipId, NipState from, NipState to, address indexed by, bytes32 reasonHash);
    /// @param supersedes proposal that is superseded from `inForceFrom` on; 0 for a specification's first version
    event VersionScheduled(
        SpecId indexed specId,
        NipId indexed nipId,
        Version version,
        bytes32 specHash,
        uint40 inForceFrom,
        bool compatible,
        NipId supersedes
    );
    event EditorTerm(address indexed editor, uint40 endsAt, bytes32 reasonHash);
    event MaintainerTerm(SpecId indexed specId, address indexed maintainer, uint40 endsAt, bytes32 reasonHash);

    error Nip_Unknown(NipId nipId);
    error Nip_NoReason();
    error Nip_NameLength(uint256 bytes_, uint256 most);
    error Nip_NoSpecification();
    error Nip_ActivationOutOfRange(uint256 activationSeconds, uint256 least, uint256 most);
    /// @dev The proposed version does not directly follow the last accepted one.
    error Nip_NotNextVersion(Version version, Version latest);
    error Nip_SpecificationKnown(bytes32 specHash, NipId nipId);
    error Nip_WrongState(NipId nipId, NipState state);
    error Nip_TooSoon(NipId nipId, uint256 earliest);
    error Nip_NotAuthor(NipId nipId, address caller);
    error Nip_NotEditor(address caller);
    error Nip_NotMaintainer(SpecId specId, address caller);
    error Nip_OwnProposal(NipId nipId, address author);
    error Nip_SameHand(NipId nipId, address caller);
    error Nip_SentBackOften(NipId nipId, uint256 most);
    error Nip_OtherSpecification(NipId nipId, bytes32 specHash, bytes32 given);
    error Nip_OfficerCannotDecide(address caller);
    error Nip_NoHolder();
    error Nip_TermOutOfRange(uint256 endsAt, uint256 earliest, uint256 latest);
    /// @dev Terms rotate: the last one must be over, and a break as long must have passed.
    error Nip_TermTooSoon(address holder, uint256 earliest);
    error Nip_NoTerm(address holder);
    error Nip_NothingInForce(SpecId specId);

    /// @notice Submits a draft. Anyone can call, and becomes its author.
    function submit(Draft calldata draft, bytes32 reasonHash) external returns (NipId nipId);

    /// @notice Changes the text of a draft or of a proposal in review. Only the author can call. The minimum time of
    /// that state starts again.
    function revise(NipId nipId, bytes32 specHash, string calldata uri, bytes32 reasonHash) external;

    /// @notice Moves a proposal on, once the minimum time in its state is over.
    /// - Draft → Review: an editor who is not its author.
    /// - Review → LastCall: a maintainer of its specification who is neither its author nor the one who opened the
    /// review.
    /// - LastCall → Vote: anyone.
    ///
    /// From SILENCE_SECONDS on, its author can do it too.
    function advance(NipId nipId, bytes32 reasonHash) external;

    /// @notice Sends a proposal back, at most three times in all: Review → Draft by an editor, LastCall → Review by a
    /// maintainer.
    function sendBack(NipId nipId, bytes32 reasonHash) external;

    /// @notice Withdraws a proposal before the vote. Only the author can call.
    function withdraw(NipId nipId, bytes32 reasonHash) external;

    /// @notice Records the outcome of the vote: Final or Rejected. Restricted. Present editors, and present maintainers
    /// of that specification, can never call it, whatever roles they have.
    /// @param specHash hash of the text that was voted on
    function recordOutcome(NipId nipId, bytes32 specHash, bool accepted, bytes32 reasonHash) external;

    /// @notice Rejects a proposal if no outcome was recorded within VOTE_LIFE_SECONDS after the vote began. Anyone can
    /// call.
    function lapse(NipId nipId, bytes32 reasonHash) external;

    /// @notice Appoints an editor for at most a year. Restricted. The same holder's next term begins at least 90 days
    /// after the last one ended.
    function grantEditor(address editor, uint40 endsAt, bytes32 reasonHash) external;

    /// @notice Ends an editor's term now. Restricted.
    function endEditor(address editor, bytes32 reasonHash) external;

    /// @notice Like `grantEditor`, for a maintainer of one specification. Restricted.
    function grantMaintainer(SpecId specId, address maintainer, uint40 endsAt, bytes32 reasonHash) external;

    /// @notice Ends a maintainer's term now. Restricted.
    function endMaintainer(SpecId specId, address maintainer, bytes32 reasonHash) external;

    /// @dev Reverts with Nip_Unknown.
    function nipOf(NipId nipId) external view returns (Nip memory);

    function stateOf(NipId nipId) external view returns (NipState);

    /// @notice Returns when `advance` becomes possible; in a vote, when an outcome can be recorded.
    function earliestAt(NipId nipId) external view returns (uint256);

    function nipCount() external view returns (uint256);

    function editorUntil(address editor) external view returns (uint40);

    function maintainerUntil(SpecId specId, address maintainer) external view returns (uint40);

    function versionCount(SpecId specId) external view returns (uint256);

    /// @param place from 1
    function versionAt(SpecId specId, uint256 place) external view returns (SpecVersion memory);

    /// @notice Returns the version in force at a time. Reverts with Nip_NothingInForce.
    function inForceAt(SpecId specId, uint256 timestamp) external view returns (SpecVersion memory);

    /// @notice Whether what was made for `older` works with `newer`: no version between them was a breaking one.
    /// @dev False unless both are accepted versions of the specification.
    function isCompatible(SpecId specId, Version older, Version newer) external view returns (bool);

    function specIdOf(string calldata specName) external pure returns (SpecId);
}
