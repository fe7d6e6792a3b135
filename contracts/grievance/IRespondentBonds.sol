// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title Bonds of respondents, for what rulings may cost them
/// @notice Pools, operators, insurers and others who can be held responsible deposit a bond here. If a ruling awards a
/// complainant money, it comes from that bond first. Each open case reserves its claim: settlements and the pay of
/// arbiters take only what no other open case claims. A bond can be taken out after a notice that is longer than any
/// case, and only what no case that was filed before the release can still claim. A seller also commits its bond
/// until its buyers have had their time to complain.
interface IRespondentBonds {
    event RespondentBonded(address indexed respondent, address indexed payer, uint256 assets, uint256 bondAssets);
    event BondCommitted(address indexed respondent, uint40 until);
    event BondNoticeGiven(address indexed respondent, uint40 releasableAt);
    event BondNoticeTakenBack(address indexed respondent);
    event BondReleased(address indexed respondent, uint256 assets);
    event BondSlashed(address indexed respondent, bytes32 indexed account, uint256 assets);

    error Bonds_NoAssets();
    /// @notice The date is in the past, or after `latest`.
    error Bonds_CommitmentOutOfRange(uint256 until, uint256 latest);
    error Bonds_NothingBonded(address respondent);
    error Bonds_NoticeGiven(address respondent, uint256 releasableAt);
    error Bonds_NoNotice(address respondent);
    error Bonds_NoticeRuns(address respondent, uint256 releasableAt);

    /// @notice Adds to a respondent's bond; the caller pays. A running notice continues, but not for this money.
    function bondFor(address respondent, uint256 assets) external;

    /// @notice Commits the caller's bond, with all that is added later, until a date at most ten years ahead. Until then only
    /// rulings take from it: no notice ends, and the respondent pays settlements itself. It ends a running notice, and never
    /// shortens an earlier commitment.
    function commit(uint40 until) external;

    /// @notice Gives notice for the present bond. Money that is added later needs a notice of its own.
    function giveNotice() external;

    /// @notice Ends the notice. All of the bond is there for new cases again.
    function takeNoticeBack() external;

    /// @notice Credits a respondent with the bond under notice once the notice is over. Anyone can call. What open cases
    /// claim is set aside for them and a last notice begins: cases that are filed later cannot claim that money, so
    /// nobody can keep it for ever. It is released when those cases are closed, or when the last notice is over.
    function release(address respondent) external returns (uint256 assets);

    /// @notice Reserves what a new case claims. Restricted.
    function reserve(address respondent, uint256 claimedAssets) external;

    /// @notice Ends the reservation of a case that is closed, and moves what its ruling awards to an account of the
    /// ledger, or what there is if that is less. Restricted.
    /// @param filedAt unix seconds; a case that was filed after money was set aside cannot claim that money
    /// @param due 0 unless the case was upheld
    function conclude(
        address respondent,
        uint256 claimedAssets,
        uint40 filedAt,
        bytes32 account,
        uint256 due
    ) external returns (uint256 slashed);

    /// @notice Moves what a respondent owes otherwise (by a settlement, or to arbiters) to an account of the ledger, or
    /// what no open case claims if that is less. A committed bond pays no settlement. Restricted.
    function slash(address respondent, bytes32 account, uint256 most) external returns (uint256 slashed);

    function bondOf(address respondent) external view returns (uint256 assets);

    /// @notice Returns when the bond can be taken out, or 0 if no notice was given.
    function releasableAt(address respondent) external view returns (uint40);

    /// @notice Returns the date of the respondent's latest commitment, or 0 if it made none.
    function committedUntil(address respondent) external view returns (uint40);

    /// @notice Returns how much of the bond the running notice is for.
    function noticedAssets(address respondent) external view returns (uint256);

    /// @notice Returns since when the bond under notice is set aside for older cases, or 0 if it is not.
    function setAsideAt(address respondent) external view returns (uint40);

    /// @notice Returns what all open cases against a respondent claim together. It can be more than the bond.
    function reservedAssets(address respondent) external view returns (uint256);
}
