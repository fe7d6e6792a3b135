export { lockFolder } from '@nexus/runtime/files/lock'
