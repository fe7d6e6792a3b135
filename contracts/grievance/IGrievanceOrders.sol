// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

import {AepId, IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {ICommonsCompensation} from "../funding/commons/ICommonsCompensation.sol";
import {ComponentStatus, IComponentRegistry} from "../registry/IComponentRegistry.sol";
import {CaseId} from "./IGrievanceRail.sol";

enum OrderKind {
    Compensation,
    Component,
    Correction,
    Apology
}

enum OrderState {
    None,
    Open,
    Done,
    Missed
}

/// @notice The orders of a closed case that are still to be carried out.
struct Orders {
    // slot 0: 20 + 5 + 4 × 1 + 1 = 30 bytes
    address complainant;
    uint40 issuedAt;
    OrderState[4] states; // by OrderKind
    bool delisting; // of the component, once it is suspended
    // slot 1: 20 + 12 = 32 bytes
    address respondent;
    uint96 dueAssets; // that the commons may still award
    // slot 2
    bytes32 subjectId; // a component or an AEP
    // slot 3
    uint96 awardedAssets;
}

/// @title Carries out the orders of rulings
/// @notice A ruling can order four things:
/// - Compensation: the commons pay the complainant, as far as they can.
/// - Component: its registry suspends or delists it, after hearing the publisher.
/// - Correction: operators anchor a revision of an evidence pack.
/// - Apology: the respondent publishes one.
///
/// Anyone can drive an order that needs no action of a particular person. An order that is not carried out by its
/// deadline can be recorded as missed.
/// @dev Needs the role SUPERVISION of the component registry and the commons' role for awarding compensation. `issue`
/// is restricted.
interface IGrievanceOrders {
    event OrderIssued(
        CaseId indexed caseId,
        OrderKind indexed kind,
        bytes32 indexed subject,
        uint256 assets,
        uint40 until
    );
    event OrderDone(CaseId indexed caseId, OrderKind indexed kind);
    event OrderMissed(CaseId indexed caseId, OrderKind indexed kind);
    event CompensationAwarded(
        CaseId indexed caseId,
        address indexed complainant,
        uint256 assets,
        uint256 stillDueAssets
    );
    event ComponentProceeded(CaseId indexed caseId, bytes32 indexed componentId, ComponentStep step);
    /// @notice Orders a revision of this pack: same feed, same window, a higher sequence.
    event CorrectionOrdered(CaseId indexed caseId, AepId indexed aepId, bytes32 indexed feedId, uint32 sequenceAbove);
    event CorrectionProved(CaseId indexed caseId, AepId indexed aepId, AepId indexed revision);
    event Apologised(CaseId indexed caseId, address indexed respondent, bytes32 textHash, string uri);

    error Orders_Issued(CaseId caseId);
    error Orders_NotOpen(CaseId caseId, OrderKind kind, OrderState state);
    error Orders_Over(CaseId caseId, OrderKind kind, uint256 until);
    error Orders_NotOver(CaseId caseId, OrderKind kind, uint256 until);
    error Orders_CommonsEmpty(CaseId caseId);
    error Orders_AwardAboveDue(uint256 awardedAssets, uint256 dueAssets);
    error Orders_AnswerPending(CaseId caseId, uint256 answerBy);
    error Orders_NothingToDo(CaseId caseId, ComponentStatus status);
    error Orders_NoRevision(AepId aepId, AepId revision);
    error Orders_NotRespondent(CaseId caseId, address caller);
    error Orders_NoText();
    error Orders_UriTooLong(uint256 bytes_, uint256 most);

    enum ComponentStep {
        CaseOpened,
        Suspended,
        Confirmed,
        Delisted
    }

    /// @notice Issues the orders of a case, once. Restricted. `remedies` is as in Remedies; `subjectId` is the
    /// component or the pack to correct.
    function issue(
        CaseId caseId,
        address complainant,
        address respondent,
        bytes32 subjectId,
        uint96 dueAssets,
        uint8 remedies
    ) external;

    /// @notice Has the commons award as much of the due compensation as they can. The rest can be asked for again until
    /// the deadline.
    function award(CaseId caseId) external returns (uint256 awardedAssets);

    /// @notice Takes the next step against a component: open a case, suspend it, delist it.
    function proceed(CaseId caseId) external returns (ComponentStep step);

    /// @notice Proves that the ordered revision is final.
    function proveCorrection(CaseId caseId, AepId revision) external;

    /// @notice Publishes the respondent's apology. Only the respondent can call.
    /// @param uri at most 256 bytes
    function apologise(CaseId caseId, bytes32 textHash, string calldata uri) external;

    /// @notice Records that an order was not carried out by its deadline.
    function miss(CaseId caseId, OrderKind kind) external;

    function ordersOf(CaseId caseId) external view returns (Orders memory);

    /// @notice Returns the deadline of an order in unix seconds, exclusive.
    function untilOf(CaseId caseId, OrderKind kind) external view returns (uint256);

    function commons() external view returns (ICommonsCompensation);

    function asset() external view returns (IERC20);

    function components() external view returns (IComponentRegistry);

    function evidence() external view returns (IEvidenceRegistry);
}
