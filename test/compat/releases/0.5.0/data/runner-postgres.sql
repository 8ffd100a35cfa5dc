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

INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 182, true, 54, '\x008ea4726f6f6da46d61696ea3736571ccb6a5636c6f636bccb3a5726569676e82a565706f636803a4686f7374d92436643839633839332d393536342d343463372d393538352d303431623961666633363164a76c696e656167659183a5726569676e82a565706f636803a4686f7374d92436643839633839332d393536342d343463372d393538352d303431623961666633363164a373657101a5636c6f636b00a473656564ce19ea448ca76f7074696f6e73c0a5656e646564c2a86e6578745365617403a573656174739288a47365617401a9746f6b656e48617368d94032666233666464633534323335333633303336336239653733393837323439356431633836353533653866343266323464336461356163636630353331336435a763757272656e7482a468617368d94038623538353933323365303234353466646433663564373530623731373133666339363638363562366434336632333232346130393366313839326636326139a473616c74d9206264356537623739613231396338636235303335313730346564653137633766a770726f66696c6583a46e616d65a3416461a5636f6c6f72a723336639626463a3626f74c3a46e6f6465d92430623861643365322d626463622d386531642d613063352d313132386637363236646261a96177617953696e6365c0a96c617374496e70757408a9696e70757448617368cec4e3a56288a47365617402a9746f6b656e48617368d94030306565303566633864356464653639323036313163643861633232346663363263303937663332343239393361636566613562343334326561316235356430a763757272656e7482a468617368d94064376332336435373066646265363462363561353730303337396166376638373165333561303565653730326432313866646538643966656162383437343032a473616c74d9203032653038376233616164663462323939313338373833343336303637353035a770726f66696c6583a46e616d65a2426fa5636f6c6f72a723336661333562a3626f74c3a46e6f6465d92430623861643365322d626463622d386531642d613063352d313132386637363236646261a96177617953696e6365c0a96c617374496e70757406a9696e70757448617368cebfd23f5ba56d61746368c0a769735472696564c3a572756c657384a776657273696f6e02a66f6c6465737402a57368617065cec2ef0d16ab66696e6765727072696e74b038613362646564663439653536373034a467616d6588a7706c617965727382a13184a178cb406c5d4000000000a179cb406d9d4000000000a2647800a2647900a13284a178cb406bd50000000000a179cb406feaa000000000a2647800a2647900ab67617468657261626c65739382a17814a179cca382a17815a179ccee82a17865a179cd017baa73636f7265626f61726482a13184a573636f726503a468656c6403a6726f756e647300a867616d6573576f6e00a13284a573636f726502a468656c6402a6726f756e647300a867616d6573576f6e00a563726f776ec0a5706861736581a46e616d65a7706c6179696e67a5726f756e6401a672616e646f6d94ceede762b7cec35a6784ce96293dd71da57469636b7300', '2027-01-03 03:21:46.189987+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 187, false, 54, '\x2604ce394012c014', '2027-01-03 03:21:46.32251+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 191, false, 54, '\x2644cf08200a40d200', '2027-01-03 03:21:46.377614+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 199, false, 54, '\x264490400059008a4070900b', '2027-01-03 03:21:46.513992+00');
INSERT INTO public.hostless_journal VALUES ('gather/golden', 'v2-3270446358', 'main', 3, 201, false, 54, '\x26445234', '2027-01-03 03:21:46.621967+00');


--
-- Data for Name: hostless_registry; Type: TABLE DATA; Schema: public; Owner: -
--

INSERT INTO public.hostless_registry VALUES ('gather/golden', 4, '{"locks": {"v2-3270446358": [{"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}, {"turn": 3, "cause": "start", "epoch": 3, "owner": 1, "standby": 0}]}, "format": 1, "joined": 1, "members": [{"name": "golden", "port": 23939, "group": "v2-3270446358", "number": 1, "peerId": "6d89c893-9564-44c7-9585-041b9aff361d", "address": "127.3.9.3", "isKnown": true, "process": "ebc77780eb0588c285d9ed8dfa44fb74", "challenged": 0, "isDraining": false}], "version": 4, "foundedMs": 1798946492662}');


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


