// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IEvidenceRegistry, FeedId} from "../evidence/IEvidenceRegistry.sol";
import {FormulaId, ITermsStore} from "../capital/ITermsStore.sol";
import {Version} from "./Version.sol";

/// @notice keccak256(abi.encode(lineageId, version)): one version of one component. Its content never changes.
type ComponentId is bytes32;

/// @notice keccak256(abi.encode(kind, publisher, keccak256(name))): all versions of a component. Only its publisher can
/// use it.
type LineageId is bytes32;

enum ComponentKind {
    Pack,
    Node,
    Model,
    Agent,
    DataSource,
    Template
}

/// @dev `Suspended` and `Expired` start and end by time: see `standingOf`. The other statuses are stored.
enum ComponentStatus {
    None,
    Proposed,
    Certified,
    Suspended,
    Delisted,
    Expired,
    Withdrawn
}

// The linter takes a Version for a whole word; it is six bytes.
// solhint-disable-next-line gas-struct-packing
struct Component {
    // slot 0: 20 + 1 + 1 + 1 + 1 + 6 = 30 bytes
    address publisher;
    ComponentKind kind;
    ComponentStatus status; // as stored: never Suspended or Expired
    uint8 conformanceLevel; // 1…4
    uint8 eql; // 1…4, the highest evidence level that a new cover on it may ask for
    Version version;
    // slot 1: 20 + 5 + 5 = 30 bytes
    address certifier;
    uint40 certifiedAt;
    uint40 expiresAt;
    // slot 2
    bytes32 contentHash; // Model: its code hash, as in a feed specification; Template: `templateKey`
    // slot 3
    bytes32 sbomHash;
    // slot 4
    address maintainer; // may answer beside the publisher
    // slot 5
    LineageId lineageId;
}

/// @notice The version that a publisher proposes.
struct Release {
    string name; // at most 64 bytes
    Version version; // above the lineage's last
    bytes32 contentHash;
    bytes32 sbomHash;
    string uri;
}

/// @notice A complaint against a component, and until when the component is suspended for it.
struct Case {
    // 5 + 5 + 5 + 1 + 1 = 17 bytes
    uint40 openedAt; // 0: none was ever opened
    uint40 suspendedUntil;
    uint40 nextUrgentAt; // before it there is no other urgent suspension
    bool answered;
    CaseState state;
}

/// @dev Every state ends by time. `Open` and `Urgent` end when the time to decide is over (an urgent suspension ends
/// earlier, at `suspendedUntil`), `Suspended` at `suspendedUntil`.
enum CaseState {
    Closed,
    Open,
    Urgent,
    Suspended
}

/// @title Certifies components, and suspends or delists them
/// @notice A publisher proposes a version. A certifier gives it a conformance level (CL), an evidence level (EQL) and
/// an expiry date. A supervisor can open a case; the publisher or its maintainer has ANSWER_SECONDS to answer. The
/// supervisor can then suspend the component, and then delist it. Each step needs a reason. Cases and suspensions end
/// by themselves, an urgent suspension within a week unless it is confirmed.
/// @dev A status decides what may be sold, and never what a sold cover pays. Sellers and operators read the status of a
/// model or a reader. Nobody can publish terms or bind policies on the formula of a delisted template
/// (`TermsStore.withdrawTemplate`, then `TermsStore.enforceTerms` for existing terms). Evidence ends only by
/// `stopFeeds`, which names each feed. The first component of its kind that was certified with some content holds that
/// content, so a delisted component cannot return under another name.
interface IComponentRegistry {
    event ComponentProposed(
        ComponentId indexed componentId,
        LineageId indexed lineageId,
        address indexed publisher,
        ComponentKind kind,
        Release release
    );
    event ComponentWithdrawn(ComponentId indexed componentId);
    event MaintainerNamed(ComponentId indexed componentId, address indexed maintainer);
    event ComponentCertified(
        ComponentId indexed componentId,
        address indexed certifier,
        uint8 conformanceLevel,
        uint8 eql,
        uint40 expiresAt,
        bytes32 reasonHash
    );
    event CaseOpened(ComponentId indexed componentId, address indexed by, uint40 answerBy, bytes32 reasonHash);
    event CaseAnswered(ComponentId indexed componentId, address indexed by, bytes32 answerHash);
    event CaseClosed(ComponentId indexed componentId, address indexed by, bytes32 reasonHash);
    event ComponentSuspended(
        ComponentId indexed componentId,
        address indexed by,
        uint40 suspendedUntil,
        bool urgent,
        bytes32 reasonHash
    );
    event ComponentDelisted(ComponentId indexed componentId, address indexed by, bytes32 reasonHash);
    event FeedLinked(FeedId indexed feedId, ComponentId indexed componentId);
    event FeedStopped(FeedId indexed feedId, address indexed by, bytes32 reasonHash);
    event FeedResumed(FeedId indexed feedId, address indexed by, bytes32 reasonHash);
    event TemplateEnforced(
        ComponentId indexed componentId,
        FormulaId indexed formulaId,
        FeedId indexed feedId,
        bool withdrawn
    );

    error Registry_Unknown(ComponentId componentId);
    error Registry_NoReason();
    error Registry_NoContent();
    error Registry_WrongContent(bytes32 contentHash, bytes32 expected);
    error Registry_NameLength(uint256 bytes_, uint256 most);
    error Registry_VersionNotAbove(Version version, Version latest);
    error Registry_WrongKind(ComponentKind kind);
    error Registry_NotPublisher(ComponentId componentId, address caller);
    error Registry_NotAnswerable(ComponentId componentId, address caller);
    error Registry_WrongStatus(ComponentId componentId, ComponentStatus status);
    error Registry_LevelOutOfRange(uint256 level);
    error Registry_ExpiryOutOfRange(uint256 expiresAt, uint256 earliest, uint256 latest);
    error Registry_OwnComponent(ComponentId componentId, address publisher);
    error Registry_ContentHeld(bytes32 contentHash, ComponentId holder);
    error Registry_CaseOpen(ComponentId componentId);
    error Registry_NoCase(ComponentId componentId);
    error Registry_AnswerTooLate(ComponentId componentId, uint256 answerBy);
    error Registry_AlreadyAnswered(ComponentId componentId);
    error Registry_AnswerPending(ComponentId componentId, uint256 answerBy);
    error Registry_UrgentTooSoon(ComponentId componentId, uint256 nextAt);
    error Registry_NotUrgent(ComponentId componentId);
    error Registry_NotConfirmed(ComponentId componentId);
    error Registry_NoCodeHash();
    error Registry_NoHolder(bytes32 contentHash);

    /// @notice Proposes a version of one of the caller's own components. Anyone can call. Not for templates.
    function propose(ComponentKind kind, Release calldata release) external returns (ComponentId componentId);

    /// @notice Proposes a template: a published formula, for one published feed or (0) for any. Its content hash is
    /// `templateKey`.
    function proposeTemplate(
        FormulaId formulaId,
        FeedId feedId,
        Release calldata release
    ) external returns (ComponentId componentId);

    /// @notice Marks a proposal that is not certified yet as withdrawn. Only the publisher can call.
    function withdraw(ComponentId componentId) external;

    /// @notice Names who else can answer for a component; 0 for nobody. Only the publisher can call.
    function nameMaintainer(ComponentId componentId, address maintainer) external;

    /// @notice Certifies a component, renews its certificate, or lists it again. Restricted. Not possible while it is
    /// suspended or has an open case. Its publisher can never certify it, and cannot block a certificate either, not
    /// even by a withdrawal.
    /// @param expiresAt a day to two years ahead
    function certify(
        ComponentId componentId,
        uint8 conformanceLevel,
        uint8 eql,
        uint40 expiresAt,
        bytes32 reasonHash
    ) external;

    /// @notice Opens a case against a certified component. Restricted. It can be answered for ANSWER_SECONDS. If
    /// nothing is decided within DECISION_SECONDS after that, the case lapses.
    function openCase(ComponentId componentId, bytes32 reasonHash) external;

    /// @notice Answers a case, once and in time. Only the publisher or maintainer can call.
    function answer(ComponentId componentId, bytes32 answerHash) external;

    /// @notice Suspends a component for SUSPENSION_SECONDS, once the case is answered or the time to answer is over.
    /// Restricted.
    function suspend(ComponentId componentId, bytes32 reasonHash) external;

    /// @notice Suspends a component at once, for URGENT_SECONDS, and opens a case or continues the open one.
    /// Restricted. Not possible again within URGENT_COOLDOWN_SECONDS after it ended.
    function suspendUrgently(ComponentId componentId, bytes32 reasonHash) external;

    /// @notice Turns an urgent suspension into an ordinary one while it lasts: SUSPENSION_SECONDS from now. Restricted.
    /// The publisher can still answer.
    function confirm(ComponentId componentId, bytes32 reasonHash) external;

    /// @notice Closes a case and lifts its suspension. Restricted.
    function dismiss(ComponentId componentId, bytes32 reasonHash) external;

    /// @notice Delists a suspended component. Restricted. The suspension must not be merely urgent, and the case must
    /// be answered or the time to answer over.
    function delist(ComponentId componentId, bytes32 reasonHash) external;

    /// @notice Links a published feed to the model whose code hash it names. Anyone can call; a second call has no
    /// effect. Only the feed's specification decides.
    /// @dev The link tells a rail on which models a pool pays, and changes nothing about the feed's evidence. Refuses a
    /// feed whose code hash no certified component has ever had.
    /// @param specification RFC 8785 form, as published
    function linkFeed(bytes calldata specification) external returns (FeedId feedId, ComponentId componentId);

    /// @notice Stops the evidence of these published feeds until they are resumed. Restricted. Operators then sign no
    /// report of them, at any level, so their open covers are refunded at their reporting deadlines, unless a fallback
    /// decides. Anchored evidence stays as it is.
    /// @dev Each feed is also capped at level 1 in `registry`, so that no report of a higher level can be sent there,
    /// whenever it was signed. A feed that is stopped already is skipped.
    function stopFeeds(FeedId[] calldata feedIds, bytes32 reasonHash) external;

    /// @notice Lets these published feeds have evidence again, and lifts their caps. Restricted. A feed that is not
    /// stopped is skipped.
    function resumeFeeds(FeedId[] calldata feedIds, bytes32 reasonHash) external;

    /// @notice Returns the conformance level, the present status (2: certified; see ComponentStatus) and the expiry of
    /// the certificate, as rails and others need them. (0, 0, 0) if the component is unknown.
    function standingOf(
        bytes32 componentId
    ) external view returns (uint8 conformanceLevel, uint8 status, uint40 expiresAt);

    /// @dev Reverts with Registry_Unknown, like the next function.
    function componentOf(ComponentId componentId) external view returns (Component memory);

    function statusOf(ComponentId componentId) external view returns (ComponentStatus);

    function caseOf(ComponentId componentId) external view returns (Case memory);

    /// @notice Returns the component that holds this content, or 0 if none does.
    function holderOf(ComponentKind kind, bytes32 contentHash) external view returns (ComponentId);

    /// @notice Returns the model that a feed is linked to, or 0 if none.
    function modelOf(FeedId feedId) external view returns (ComponentId);

    /// @notice Returns whether `stopFeeds` has stopped the evidence of a feed.
    function isStopped(FeedId feedId) external view returns (bool);

    function latestVersionOf(LineageId lineageId) external view returns (Version);

    function lineageIdOf(ComponentKind kind, address publisher, string calldata name) external pure returns (LineageId);

    function componentIdOf(LineageId lineageId, Version version) external pure returns (ComponentId);

    function templateKey(FormulaId formulaId, FeedId feedId) external pure returns (bytes32);

    /// @notice Returns the model code hash that a feed specification names. Reverts with Registry_NoCodeHash.
    function codeHashIn(bytes calldata specification) external pure returns (bytes32);

    function registry() external view returns (IEvidenceRegistry);

    function termsStore() external view returns (ITermsStore);
}
