// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";

import {Gift} from "../rounds/Gift.sol";
import {Ballot, IQuadraticRound, Permit, Phase, ProjectStatus} from "../rounds/IQuadraticRound.sol";
import {IResidentRegister} from "./IResidentRegister.sol";
import {Choice, CreditOffer, IRoundCredits} from "./IRoundCredits.sol";

/// @title The city's money behind the credits of one round
/// @dev To be cloned with the round as its immutable argument. Each round has its own, because refunds arrive as plain transfers.
contract RoundCredits is IRoundCredits, ReentrancyGuardTransient {
    using SafeERC20 for IERC20;

    struct Cast {
        Choice[] choices;
        bool isTakenOut;
    }

    uint256 private constant MAX_CHOICES = 20;

    IResidentRegister private immutable _register = IResidentRegister(msg.sender);

    CreditOffer private _offer;
    mapping(uint256 id => Cast) private _ballots;

    /// @inheritdoc IRoundCredits
    bool public transient isCasting;

    modifier onlyRegister() {
        if (msg.sender != address(_register)) revert Credits_NotRegister(msg.sender);
        _;
    }

    /// @inheritdoc IRoundCredits
    function setOffer(uint16 creditsEach, uint96 creditAssets, uint32 residents) external onlyRegister {
        if (_offer.hasStarted) revert Credits_VotingStarted();
        if (creditsEach == 0 || creditAssets == 0 || residents == 0) revert Credits_EmptyOffer();
        _offer = CreditOffer(creditAssets, creditsEach, residents, 0, false);
    }

    /// @dev INV-ROUND-13.
    /// @inheritdoc IRoundCredits
    function cast(uint32 id, address voter, Choice[] calldata choices) external onlyRegister nonReentrant {
        IQuadraticRound round = _round();
        if (round.phase() != Phase.Contribution) revert Credits_VotingClosed();
        _requireValid(round, choices);
        if (!_offer.hasStarted) _start(round);
        if (_isCounted(id)) _takeOut(round, id, voter);
        _ballots[id].choices = choices;
        if (choices.length != 0) _putIn(round, id, voter);
    }

    /// @inheritdoc IRoundCredits
    function recount(uint32 id, address voter, bool hasLeft) external onlyRegister nonReentrant {
        if (_ballots[id].choices.length == 0) return;
        IQuadraticRound round = _round();
        Phase phase = round.phase();
        bool isStruck = round.attestationOf(voter) == 0;
        if (phase == Phase.Contribution) {
            // The round takes no ballot for a leaver whom somebody has struck. It refunds her donations after its delay.
            if (_isCounted(id) && hasLeft != isStruck) _takeOut(round, id, voter);
            if (!hasLeft && !_isCounted(id)) _putIn(round, id, voter);
        } else if (phase == Phase.Review && _isCounted(id)) {
            if (hasLeft && !isStruck) round.strike(voter);
            else if (!hasLeft && isStruck) round.renewAttestation(voter, bytes32(uint256(id)));
        }
    }

    /// @dev INV-ROUND-14.
    /// @inheritdoc IRoundCredits
    function returnUnused(IERC20 token) external nonReentrant returns (uint256 assets) {
        IQuadraticRound round = _round();
        if (round.phase() <= Phase.Contribution) revert Credits_VotingNotOver();
        _collectOwed(round, token);
        assets = token.balanceOf(address(this));
        if (assets == 0) revert Credits_NothingToReturn();
        emit CreditsReturned(token, assets);
        token.safeTransfer(_register.treasury(), assets);
    }

    /// @inheritdoc IRoundCredits
    function offer() external view returns (CreditOffer memory) {
        return _offer;
    }

    /// @inheritdoc IRoundCredits
    function ballotOf(uint32 id) external view returns (Choice[] memory choices, bool isCounted) {
        return (_ballots[id].choices, _isCounted(id));
    }

    /// @dev The round takes from a payer only in that payer's own call, so the allowance is of no use to others.
    function _start(IQuadraticRound round) private {
        IERC20 asset = round.asset();
        uint256 needed = uint256(_offer.creditAssets) * _offer.creditsEach * _offer.residents;
        uint256 balance = asset.balanceOf(address(this));
        if (balance < needed) revert Credits_NotFunded(balance, needed);
        _offer.hasStarted = true;
        asset.forceApprove(address(round), type(uint256).max);
    }

    function _putIn(IQuadraticRound round, uint32 id, address voter) private {
        _ballots[id].isTakenOut = false;
        ++_offer.ballots;
        _contribute(round, id, voter, _offer.creditAssets);
    }

    function _takeOut(IQuadraticRound round, uint32 id, address voter) private {
        _ballots[id].isTakenOut = true;
        --_offer.ballots;
        _contribute(round, id, voter, 0);
        _collectOwed(round, round.asset());
    }

    /// @dev Sets the donations of a stored ballot. A project that was disqualified since then takes none, and is refunded.
    function _contribute(IQuadraticRound round, uint32 id, address voter, uint256 creditAssets) private {
        Choice[] memory choices = _ballots[id].choices;
        Gift[] memory gifts = new Gift[](choices.length);
        uint256 count;
        for (uint256 i = 0; i < choices.length; ++i) {
            (uint32 projectId, uint256 credits) = _unpack(choices[i]);
            if (!_isAccepted(round, projectId)) _refund(round, projectId, voter);
            else gifts[count++] = Gift.wrap((uint256(projectId) << 224) | (credits * creditAssets)); // below 2^112
        }
        if (count == 0) return;
        assembly ("memory-safe") {
            mstore(gifts, count)
        }
        _submit(round, id, voter, gifts);
    }

    function _submit(IQuadraticRound round, uint256 id, address voter, Gift[] memory gifts) private {
        Ballot memory ballot = Ballot(voter, uint40(block.timestamp), address(this), bytes32(id), round.nonceOf(voter));
        isCasting = true;
        round.contributeFor(ballot, gifts, new Permit[](0), "");
        isCasting = false;
    }

    function _refund(IQuadraticRound round, uint32 projectId, address voter) private {
        (uint256 assets, ) = round.giftOf(projectId, voter, 0);
        if (assets != 0) round.refund(projectId, voter, 0);
    }

    function _collectOwed(IQuadraticRound round, IERC20 token) private {
        if (round.owedOf(token, address(this)) != 0) round.collectOwed(token, address(this), address(this));
    }

    function _requireValid(IQuadraticRound round, Choice[] calldata choices) private view {
        if (choices.length > MAX_CHOICES) revert Credits_TooManyChoices(choices.length, MAX_CHOICES);
        (uint256 total, uint256 minProjectId) = (0, 0);
        for (uint256 i = 0; i < choices.length; ++i) {
            (uint32 projectId, uint256 credits) = _unpack(choices[i]);
            if (credits == 0 || projectId < minProjectId || !_isAccepted(round, projectId)) revert Credits_BadChoice(i);
            minProjectId = projectId + 1;
            total += credits;
        }
        if (total > _offer.creditsEach) revert Credits_Overspent(total, _offer.creditsEach);
    }

    function _isCounted(uint32 id) private view returns (bool) {
        return _ballots[id].choices.length != 0 && !_ballots[id].isTakenOut;
    }

    function _isAccepted(IQuadraticRound round, uint32 projectId) private view returns (bool) {
        return round.projectOf(projectId).status == ProjectStatus.Accepted;
    }

    function _round() private view returns (IQuadraticRound) {
        return IQuadraticRound(address(bytes20(Clones.fetchCloneArgs(address(this)))));
    }

    function _unpack(Choice choice) private pure returns (uint32 projectId, uint256 credits) {
        return (Choice.unwrap(choice) >> 16, uint16(Choice.unwrap(choice)));
    }
}
