export { dataText, textIn } from '@nexus/kit/published-text'
