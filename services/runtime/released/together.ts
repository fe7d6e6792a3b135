export { type Answer, readMulticall as readTogether, tryMulticall as tryTogether } from '../src/multicall.ts'
