export * from '@nexus/evidence/stations/register/contract'
