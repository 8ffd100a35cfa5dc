--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: hostless_format; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_format (
    version integer NOT NULL
);


--
-- Name: hostless_journal; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_journal (
    cluster text NOT NULL,
    shard_group text NOT NULL,
    room text NOT NULL,
    epoch bigint NOT NULL,
    seq bigint NOT NULL,
    is_snapshot boolean NOT NULL,
    shard integer NOT NULL,
    bytes bytea NOT NULL,
    written timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: hostless_registry; Type: TABLE; Schema: public; Owner: -
--

CREATE TABLE public.hostless_registry (
    cluster text NOT NULL,
    version bigint NOT NULL,
    registry jsonb NOT NULL
);


--
-- Data for Name: hostless_format; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_format VALUES (1);


--
-- Data for Name: hostless_journal; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 124, true, 54, '\x008ea4726f6f6da46d61696ea37365717ca5636c6f636b79a5726569676e82a565706f636803a4686f7374d92432616661343137342d633463662d346161622d613562632d353963363936666266326634a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92432616661343137342d633463662d346161622d613562632d353963363936666266326634a373657101a5636c6f636b00a473656564ce4549d685a76f7074696f6e73c0a5656e646564c2a86e6578745365617403a573656174739288a47365617401a9746f6b656e48617368d94035653637613430643262643838323762343536363663393430656366323262636234383937353630353834633632643038633833383731373439356636616366a763757272656e7482a468617368d94039626337663632626362613736616236396566353765363635303031313336323261386433313930643338373037643465393364653130333035326363396139a473616c74d9203437343738356665633832643537373033653238663961333538383531653764a770726f66696c6583a46e616d65a3416461a5636f6c6f72a723336639626463a3626f74c3a46e6f6465d92432393232356234392d343532352d386531642d613063352d616561393032396161323265a96177617953696e6365c0a96c617374496e70757406a9696e70757448617368ce80a6ee9b88a47365617402a9746f6b656e48617368d94038623333613836373863366337363936646537363131343661666132323535343136613833346130373635393937393365356534373931613462356463386434a763757272656e7482a468617368d94032623836343164646431373530373939356461333932316561336231633135653761383035633866386536363436363562303533363439363634363262376439a473616c74d9203161326364366562656566393230633162663662313065333035323035356134a770726f66696c6583a46e616d65a2426fa5636f6c6f72a723336661333562a3626f74c3a46e6f6465d92432393232356234392d343532352d386531642d613063352d616561393032396161323265a96177617953696e6365c0a96c617374496e70757407a9696e70757448617368ce89d36745a56d61746368c0a769735472696564c3a572756c657384a776657273696f6e02a66f6c6465737402a57368617065cec2ef0d16ab66696e6765727072696e74b038613362646564663439653536373034a467616d6588a7706c617965727382a13184a178cb405fc7a000000000a179cb406874f000000000a2647801a26479ffa13284a178cb4078792800000000a179cb4067313000000000a2647801a26479ffab67617468657261626c65739382a1783fa179cd014d82a178cd01c4a1795782a178cd0212a179cd0177aa73636f7265626f61726482a13184a573636f726501a468656c6401a6726f756e647300a867616d6573576f6e00a13284a573636f726502a468656c6402a6726f756e647300a867616d6573576f6e00a563726f776ec0a5706861736581a46e616d65a7706c6179696e67a5726f756e6401a672616e646f6d94ce70e39395ceb4aa892fce954cf3b51ba57469636b7300', '2027-01-05 13:57:09.276323+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 130, false, 54, '\x26ee5b07c04112', '2027-01-05 13:57:09.376298+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 136, false, 54, '\x2604c1fa00', '2027-01-05 13:57:09.476215+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 142, false, 54, '\x2684c2fa00', '2027-01-05 13:57:09.576459+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 148, false, 54, '\x2604c4fa00', '2027-01-05 13:57:09.67664+00');


--
-- Data for Name: hostless_registry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_registry VALUES ('restore of gather/golden', 726, '0');
INSERT INTO public.hostless_registry VALUES ('gather/golden', 4, '{"locks": {"v2-3270446358": [{"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}]}, "format": 1, "joined": 1, "highest": 2, "members": [{"name": "golden", "port": 23939, "group": "v2-3270446358", "number": 1, "peerId": "2afa4174-c4cf-4aab-a5bc-59c696fbf2f4", "address": "127.3.9.3", "isKnown": true, "process": "bcd4c8f9340d1cc4156e8c77b6cb0996", "challenged": 0, "isDraining": false}], "version": 4, "foundedMs": 1799157425501}');


--
-- Name: hostless_journal hostless_journal_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hostless_journal
    ADD CONSTRAINT hostless_journal_pkey PRIMARY KEY (cluster, shard_group, room, epoch, seq, is_snapshot);


--
-- Name: hostless_registry hostless_registry_pkey; Type: CONSTRAINT; Schema: public; Owner: -
--

ALTER TABLE ONLY public.hostless_registry
    ADD CONSTRAINT hostless_registry_pkey PRIMARY KEY (cluster);


--
-- PostgreSQL database dump complete
--


