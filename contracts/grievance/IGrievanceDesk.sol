// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IEvidenceRegistry} from "../evidence/IEvidenceRegistry.sol";
import {FieldId, ICompetence} from "../governance/rail/ICompetence.sol";
import {IRailFactory} from "../governance/rail/IRailFactory.sol";
import {IComponentRegistry} from "../registry/IComponentRegistry.sol";
import {GrievanceTerms} from "./GrievanceTerms.sol";
import {Filing, SubjectKind} from "./IGrievanceRail.sol";

/// @title Terms and prices of complaints
/// @notice Keeps the terms of cases in versions that never change, checks each filing, and sets its bond. The n-th case
/// that an account opens in a season costs n bonds. Holders of a credential in the field `equity` pay none for up to
/// MOST_WAIVED open cases at a time.
interface IGrievanceDesk {
    event TermsSet(uint32 indexed version, GrievanceTerms terms);

    error Desk_UnknownTerms(uint32 version);
    error Desk_NoParty();
    error Desk_SameParty(address party);
    error Desk_NoClaim();
    error Desk_ClaimTooHigh(uint256 claimedAssets, uint256 most);
    error Desk_UnsoundRemedies(uint8 remedies, SubjectKind subjectKind);
    error Desk_UnknownRail(uint64 railId);
    error Desk_UnknownSubject(bytes32 subjectId);
    error Desk_NotResponsible(bytes32 componentId, address respondent);

    /// @notice Sets the terms of cases that are opened from now on. Restricted.
    function setTerms(GrievanceTerms calldata terms) external returns (uint32 version);

    /// @notice Admits a new case, or reverts if the filing is not valid. Restricted.
    /// @dev A complaint that asks for a measure against a component must be directed at its publisher or maintainer, so
    /// nobody answers for somebody else's component.
    function admit(
        Filing calldata filing,
        address filer
    ) external returns (uint32 version, uint96 bondAssets, bool waived);

    /// @notice Records that a case without a bond has closed. Restricted.
    function endWaiver(address filer) external;

    /// @notice Returns the bond for an account's next case, if it is opened now.
    function bondFor(address filer) external view returns (uint96 bondAssets, bool waived);

    function termsOf(uint32 version) external view returns (GrievanceTerms memory);

    function termsVersion() external view returns (uint32);

    function equityField() external pure returns (FieldId);

    function components() external view returns (IComponentRegistry);

    function evidence() external view returns (IEvidenceRegistry);

    function competence() external view returns (ICompetence);

    function rails() external view returns (IRailFactory);
}
