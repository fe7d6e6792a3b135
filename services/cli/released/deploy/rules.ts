export { type ChainRules, type Committee, firstSeatOf, readRules } from '@nexus/deploy/network/rules'
export { ruleTexts } from '../../src/deploy/rule-texts.ts'
