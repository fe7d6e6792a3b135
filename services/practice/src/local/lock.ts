export { lockFolder } from '@nexus/runtime/lock'
