// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.35;

import {FinalEvidence, IEvidenceGateway} from "../../contracts/evidence/IEvidenceGateway.sol";
import {AepId, FeedId} from "../../contracts/evidence/IEvidenceRegistry.sol";

/// @notice A recipient of ERC-7786 messages that misbehaves on request.
contract MoodyRecipient {
    enum Mood {
        Accepts,
        Reverts,
        BurnsGas,
        AnswersWrongly,
        Reenters
    }

    Mood public mood;
    uint256 public received;

    event Received(bytes32 receiveId, bytes sender, uint256 gas);

    error Refused();

    constructor(IEvidenceGateway gateway, FeedId feedId, Mood mood_) {
        mood = mood_;
        gateway.subscribe(feedId, 0, 1, 500_000);
    }

    function setMood(Mood mood_) external {
        mood = mood_;
    }

    function receiveMessage(bytes32 id, bytes calldata sender, bytes calldata payload) external returns (bytes4) {
        emit Received(id, sender, gasleft());
        ++received;
        if (mood == Mood.Reverts) revert Refused();
        while (mood == Mood.BurnsGas) ++received;
        if (mood == Mood.Reenters)
            IEvidenceGateway(msg.sender).deliver(address(this), abi.decode(payload, (FinalEvidence)).aepId);
        return mood == Mood.AnswersWrongly ? bytes4(0) : msg.sig;
    }
}

/// @notice Bonds for which all evidence is false.
contract AllFalseBonds {
    function falseBy(AepId) external pure returns (uint32) {
        return 1;
    }
}
