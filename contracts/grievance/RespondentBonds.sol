// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

import {AccountId, Accounts} from "./Accounts.sol";
import {GrievanceTermsLib} from "./GrievanceTerms.sol";
import {IGrievanceLedger} from "./IGrievanceLedger.sol";
import {IRespondentBonds} from "./IRespondentBonds.sol";

/// @title Who stands up for what they may be found to owe
contract RespondentBonds is IRespondentBonds, AccessManaged {
    /// @dev Longer than any case, so that cases which are open when it begins are closed when it ends.
    uint256 internal constant NOTICE_SECONDS = GrievanceTermsLib.MOST_CASE_SECONDS + 7 days;
    /// @dev A mistyped date locks nothing for ever.
    uint256 internal constant MAX_COMMIT_SECONDS = 3_650 days;

    IGrievanceLedger public immutable ledger;

    /// @inheritdoc IRespondentBonds
    mapping(address respondent => uint40) public releasableAt;
    /// @inheritdoc IRespondentBonds
    mapping(address respondent => uint40) public setAsideAt;
    /// @inheritdoc IRespondentBonds
    mapping(address respondent => uint256) public noticedAssets;
    /// @inheritdoc IRespondentBonds
    mapping(address respondent => uint256) public reservedAssets;
    /// @inheritdoc IRespondentBonds
    mapping(address respondent => uint40) public committedUntil;

    constructor(address authority, IGrievanceLedger ledger_) AccessManaged(authority) {
        ledger = ledger_;
    }

    /// @inheritdoc IRespondentBonds
    function bondFor(address respondent, uint256 assets) external {
        if (assets == 0) revert Bonds_NoAssets();
        emit RespondentBonded(respondent, _msgSender(), assets, bondOf(respondent) + assets);
        ledger.collect(Accounts.respondentBond(respondent), _msgSender(), assets);
    }

    /// @inheritdoc IRespondentBonds
    /// @dev INV-GRV-16: a commitment ends the running notice, and each later notice ends at `committedUntil` or after it.
    function commit(uint40 until) external {
        address respondent = _msgSender();
        uint256 latest = block.timestamp + MAX_COMMIT_SECONDS;
        if (until <= block.timestamp || until > latest) revert Bonds_CommitmentOutOfRange(until, latest);
        if (releasableAt[respondent] != 0) {
            _endNotice(respondent);
            emit BondNoticeTakenBack(respondent);
        }
        if (until > committedUntil[respondent]) committedUntil[respondent] = until;
        emit BondCommitted(respondent, committedUntil[respondent]);
    }

    /// @inheritdoc IRespondentBonds
    function giveNotice() external {
        address respondent = _msgSender();
        uint256 bond = bondOf(respondent);
        if (bond == 0) revert Bonds_NothingBonded(respondent);
        uint40 end = releasableAt[respondent];
        if (end != 0) revert Bonds_NoticeGiven(respondent, end);
        noticedAssets[respondent] = bond;
        _startNotice(respondent);
    }

    /// @inheritdoc IRespondentBonds
    function takeNoticeBack() external {
        address respondent = _msgSender();
        if (releasableAt[respondent] == 0) revert Bonds_NoNotice(respondent);
        _endNotice(respondent);
        emit BondNoticeTakenBack(respondent);
    }

    /// @inheritdoc IRespondentBonds
    /// @dev INV-GRV-12
    function release(address respondent) external returns (uint256 assets) {
        uint40 end = releasableAt[respondent];
        if (end == 0) revert Bonds_NoNotice(respondent);
        bool isOver = block.timestamp >= end;
        bool isSetAside = setAsideAt[respondent] != 0;
        uint256 noticed = noticedAssets[respondent];
        assets = isOver && isSetAside ? noticed : Math.min(noticed, _unreservedOf(respondent));
        if (!isOver && (!isSetAside || assets == 0)) revert Bonds_NoticeRuns(respondent, end);

        emit BondReleased(respondent, assets);
        if (assets == noticed) {
            _endNotice(respondent);
        } else {
            noticedAssets[respondent] = noticed - assets;
            if (isSetAside) {
                emit BondNoticeGiven(respondent, end); // the rest still waits
            } else {
                setAsideAt[respondent] = uint40(block.timestamp);
                _startNotice(respondent);
            }
        }
        ledger.move(Accounts.respondentBond(respondent), Accounts.person(respondent), assets);
    }

    /// @inheritdoc IRespondentBonds
    function reserve(address respondent, uint256 claimedAssets) external restricted {
        reservedAssets[respondent] += claimedAssets;
    }

    /// @inheritdoc IRespondentBonds
    function conclude(
        address respondent,
        uint256 claimedAssets,
        uint40 filedAt,
        bytes32 account,
        uint256 due
    ) external restricted returns (uint256 slashed) {
        reservedAssets[respondent] -= claimedAssets;
        if (due == 0) return 0;
        uint40 since = setAsideAt[respondent];
        if (since == 0 || filedAt <= since) return _slash(respondent, account, due);
        uint256 open = bondOf(respondent) - noticedAssets[respondent];
        return _move(respondent, account, Math.min(due, open));
    }

    /// @inheritdoc IRespondentBonds
    /// @dev INV-GRV-11, INV-GRV-16. Only a settlement pays a person here, and a respondent can settle with a friend.
    function slash(address respondent, bytes32 account, uint256 most) external restricted returns (uint256 slashed) {
        bool isPerson = uint256(account) <= type(uint160).max;
        if (isPerson && block.timestamp < committedUntil[respondent]) return 0;
        return _slash(respondent, account, Math.min(most, _unreservedOf(respondent)));
    }

    /// @inheritdoc IRespondentBonds
    function bondOf(address respondent) public view returns (uint256) {
        return ledger.balanceOf(Accounts.respondentBond(respondent));
    }

    /// @dev Takes the money under notice first: what was added later stays for later cases.
    function _slash(address respondent, bytes32 account, uint256 most) private returns (uint256 slashed) {
        slashed = _move(respondent, account, most);
        noticedAssets[respondent] = Math.saturatingSub(noticedAssets[respondent], slashed);
    }

    function _move(address respondent, bytes32 account, uint256 most) private returns (uint256 slashed) {
        slashed = ledger.move(Accounts.respondentBond(respondent), AccountId.wrap(account), most);
        if (slashed != 0) emit BondSlashed(respondent, account, slashed);
    }

    function _startNotice(address respondent) private {
        uint40 end = uint40(Math.max(block.timestamp + NOTICE_SECONDS, committedUntil[respondent]));
        releasableAt[respondent] = end;
        emit BondNoticeGiven(respondent, end);
    }

    function _endNotice(address respondent) private {
        delete releasableAt[respondent];
        delete setAsideAt[respondent];
        delete noticedAssets[respondent];
    }

    function _unreservedOf(address respondent) private view returns (uint256) {
        return Math.saturatingSub(bondOf(respondent), reservedAssets[respondent]);
    }
}
